package io.moorage.workload.kind;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Internal;
import io.moorage.api.Role;
import io.moorage.workload.Turn;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.http.Revision;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The versions that the library keeps for a kind. A rollback submits an earlier definition again, with all of a submission's checks. */
@Internal
public final class StoredVersions implements Versions {
    private final WorkloadKind kind;
    private final WorkloadHistory history;

    private record Current(String id, Role role, ObjectNode definition) {}

    private StoredVersions(WorkloadKind kind, WorkloadHistory history) {
        this.kind = kind;
        this.history = history;
    }

    static Optional<StoredVersions> of(WorkloadKind kind) {
        return kind.versions().isPresent() || kind.format().isEmpty()
                ? Optional.empty()
                : kind.workloadHistory().map(history -> new StoredVersions(kind, history));
    }

    /** Runs a change, and records a version if it changes the workload's definition. A kind's other routes use this too. */
    public static <T> T track(WorkloadKind kind, Turn turn, String id, Supplier<T> change) {
        return track(kind, turn, id, false, change);
    }

    static <T> T track(WorkloadKind kind, Turn turn, String id, boolean scales, Supplier<T> change) {
        var versions = of(kind);
        var before = versions.flatMap(own -> own.current(turn, id));
        var result = change.get();
        versions.ifPresent(own ->
                before.ifPresentOrElse(old -> own.recordChange(turn, old, scales), () -> own.recordCreation(turn, id)));
        return result;
    }

    private void recordCreation(Turn turn, String id) {
        format().describe(turn, id)
                .ifPresent(found ->
                        history.created(turn, found.definition().path("id").asText(id)));
    }

    private void recordChange(Turn turn, Current before, boolean scales) {
        var after = current(turn, before.id());
        if (after.isEmpty()) {
            history.forget(before.id());
        } else if (!Revision.of(before.definition())
                .equals(Revision.of(after.get().definition()))) {
            history.replaced(turn, before.id(), before.role(), before.definition(), scales);
        }
    }

    private Optional<Current> current(Turn turn, String id) {
        return FormatRoutes.describe(kind, turn, id).map(found -> {
            var written = found.converted() ? inOlderSyntax(turn, id) : Optional.<ObjectNode>empty();
            return new Current(
                    found.definition().path("id").asText(id),
                    FormatRoutes.role(found),
                    written.orElse(found.definition()));
        });
    }

    private Optional<ObjectNode> inOlderSyntax(Turn turn, String id) {
        return format().inOlderSyntax(turn, id)
                .or(() -> kind.find(turn, id).flatMap(Workload::definition))
                .map(older -> KindRoutes.withNotify(kind, id, older));
    }

    private KindFormat format() {
        return kind.format().orElseThrow();
    }

    @Override
    public List<Version> list(Turn turn, String id) {
        return current(turn, id).stream()
                .flatMap(current -> {
                    var log = history.log(current.id());
                    return Stream.concat(
                            Stream.of(version(log.current(), current.definition())),
                            log.earlier().stream()
                                    .filter(old -> turn.caller().owns(old.role()))
                                    .flatMap(old -> old.definition().map(json -> version(old.stamp(), json)).stream()));
                })
                .toList();
    }

    private static Version version(HistoryRecords.Stamp stamp, ObjectNode definition) {
        return new Version(
                "v" + stamp.number(), stamp.at(), stamp.author(), definition, Optional.empty(), Optional.empty());
    }

    @Override
    public Optional<String> rollbackTarget(Turn turn, String id) {
        var all = list(turn, id);
        return all.stream()
                .filter(version -> {
                    var current = all.getFirst().definition();
                    return !Revision.of(restored(version, current))
                            .equals(Revision.of(restored(all.getFirst(), current)));
                })
                .findFirst()
                .map(Version::name);
    }

    @Override
    public List<String> rollBack(Change change, Version version) {
        var definition = restored(
                version, current(change.turn(), change.id()).orElseThrow().definition());
        if (!FieldTable.selects(definition) && !definition.has("name")) {
            definition.put("id", change.id());
        }
        return KindRoutes.submit(kind, change, definition);
    }

    /** A definition without {@code source} keeps its owner. */
    private ObjectNode restored(Version version, ObjectNode current) {
        ObjectNode definition = version.definition().deepCopy().without("source");
        format().keepInRollback(current, definition);
        return definition;
    }
}
