package io.moorage.cli.migration.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Resources;
import io.moorage.protocol.api.MaintenanceApi;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** One line of the import's report, with the change that {@code --apply} makes for it. */
public record Item(String kind, String id, Status status, List<String> notes, Optional<Change> change) {
    public enum Status {
        CREATE,
        UPDATE,
        CREATED,
        UPDATED,
        /** An earlier import created it, and it stays as it is. */
        PRESENT,
        /** It needs hosts that have not joined yet. */
        WAITING,
        SKIPPED,
        /** The operator must move it. */
        MANUAL,
        FAILED;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A change to this cluster. */
    public sealed interface Change {
        record Service(ObjectNode definition) implements Change {}

        record Job(ObjectNode definition) implements Change {}

        record Group(ObjectNode settings) implements Change {}

        record Quota(Map<String, Double> guarantees, Map<String, Double> limits) implements Change {}

        record Weight(double weight) implements Change {}

        record Reserve(String agentId, Resources resources) implements Change {}

        record Maintenance(MaintenanceApi.MaintenanceWindow window) implements Change {}
    }

    static Item of(String kind, String id, Status status, String... notes) {
        return new Item(kind, id, status, List.of(notes), Optional.empty());
    }

    static Item create(String kind, String id, Change change, String... notes) {
        return new Item(kind, id, Status.CREATE, List.of(notes), Optional.of(change));
    }

    public Item with(Status changed) {
        return new Item(kind, id, changed, notes, change);
    }

    public Item noting(List<String> more) {
        return new Item(
                kind, id, status, Stream.concat(notes.stream(), more.stream()).toList(), change);
    }

    /** Returns the item without its change, and with the reason as its only note. */
    public Item rejected(Status changed, String reason) {
        return of(kind, id, changed, reason);
    }
}
