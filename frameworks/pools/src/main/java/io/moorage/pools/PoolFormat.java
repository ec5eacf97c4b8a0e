package io.moorage.pools;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.pools.fleet.Pool;
import io.moorage.pools.model.PoolReader;
import io.moorage.pools.model.PoolWriter;
import io.moorage.workload.Turn;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Values;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.KindFormat;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.spec.SpecReader;
import java.util.List;
import java.util.Optional;

/** The format {@code moorage: 1} for node pools. */
record PoolFormat(PoolKind kind) implements KindFormat {
    @Override
    public List<FieldTable> tables() {
        return List.of(BundledFields.pool());
    }

    /** A definition with {@code terminateUnknown} differs from every stored one, so its action always runs. */
    @Override
    public Prepared prepare(Change change, Values definition) {
        var spec = PoolReader.read(change.id(), change.role(), definition);
        return new Prepared(
                definition.json(),
                kind.define(
                        change,
                        spec,
                        definition.optionalDuration("removeAfter"),
                        definition.cursor(),
                        definition.cursor().node().deepCopy()));
    }

    @Override
    public Optional<Described> describe(Turn turn, String id) {
        return kind.fleet().pool(id).filter(kind.fleet()::visible).map(PoolFormat::describe);
    }

    private static Described describe(Pool pool) {
        if (FieldTable.selects(pool.definition())) {
            return new Described(pool.definition().deepCopy());
        }
        var lifetime = PoolReader.lifetime(new Cursor(pool.definition(), new Problems(Dialect.NATIVE)));
        return new Described(PoolWriter.write(pool.spec(), lifetime), true, List.of());
    }

    /** Running the file again renews the pool's lifetime, ends its removal, and retries after a problem. */
    @Override
    public boolean needsRestart(Turn turn, String id) {
        return kind.report(id).filter(PoolReport::needsDefinition).isPresent();
    }

    @Override
    public boolean changeSource(Change change, String source) {
        var active = kind.fleet().pool(change.id()).filter(Pool::active);
        active.ifPresent(pool -> kind.fleet().setSource(pool, source));
        return active.isPresent();
    }

    @Override
    public Described convert(Turn turn, ObjectNode older) {
        var problems = new Problems(Dialect.NATIVE);
        var fields = new Cursor(older.deepCopy().without("kind"), problems);
        var spec = PoolReader.read(kind.readId(fields), SpecReader.role(fields).orElse(Role.DEFAULT), fields);
        var definition = PoolWriter.write(spec, PoolReader.lifetime(fields));
        if (PoolReader.terminatesUnknown(fields)) {
            definition.put(PoolReader.TERMINATE_UNKNOWN, true);
        }
        fields.rejectUnknown();
        if (!problems.all().isEmpty()) {
            throw RejectedException.invalid(problems);
        }
        return new Described(definition, true, List.of());
    }
}
