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
    private static final String INSTANCES = "instances";
    private static final String SOURCE = "source";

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
        versions.ifPresent(own -> own.record(turn, before, own.current(turn, id), scales));
        return result;
    }

    private void record(Turn turn, Optional<Current> before, Optional<Current> after, boolean scales) {
        if (after.isEmpty()) {
            before.ifPresent(old -> history.forget(old.id()));
        } else if (before.isEmpty()) {
            history.created(turn, after.get().id());
        } else if (!Revision.of(before.get().definition())
                .equals(Revision.of(after.get().definition()))) {
            history.replaced(
                    turn, after.get().id(), before.get().role(), before.get().definition(), scales);
        }
    }

    private Optional<Current> current(Turn turn, String id) {
        return FormatRoutes.describe(kind, turn, id).flatMap(found -> {
            var stored = found.definition().path("id").asText(id);
            var written = found.converted()
                    ? kind.find(turn, id)
                            .flatMap(Workload::definition)
                            .map(older -> KindRoutes.withNotify(kind, id, older))
                    : Optional.of(found.definition());
            return written.map(definition -> new Current(stored, FormatRoutes.role(found), definition));
        });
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
                                    .map(old -> version(old.stamp(), old.json())));
                })
                .toList();
    }

    private static Version version(WorkloadHistory.Stamp stamp, ObjectNode definition) {
        return new Version(
                "v" + stamp.number(), stamp.at(), stamp.author(), definition, Optional.empty(), Optional.empty());
    }

    @Override
    public Optional<String> rollbackTarget(Turn turn, String id) {
        var all = list(turn, id);
        return all.stream()
                .filter(version -> !configuration(version).equals(configuration(all.getFirst())))
                .findFirst()
                .map(Version::name);
    }

    private static String configuration(Version version) {
        return Revision.of(version.definition().deepCopy().remove(List.of(INSTANCES, SOURCE)));
    }

    @Override
    public void rollBack(Change change, Version version) {
        var definition = version.definition().deepCopy();
        definition.remove(SOURCE);
        var current = current(change.turn(), change.id()).orElseThrow().definition();
        if (definition.has(INSTANCES) && current.has(INSTANCES)) {
            definition.set(INSTANCES, current.get(INSTANCES));
        }
        if (!FieldTable.selects(definition) && !definition.has("name")) {
            definition.put("id", change.id());
        }
        KindRoutes.submit(kind, change, definition);
    }
}
