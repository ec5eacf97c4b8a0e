package io.moorage.batch.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.ClusterDefaults;
import java.util.Optional;

/**
 * Decides which release's behavior a job has. Jobs and stored definitions record the cluster's defaults when they are
 * created, and keep them when the operator adopts newer ones. Those from before 0.5 have no such record.
 * It is a field of their own records, because earlier releases report a record of another kind as unreadable.
 */
final class JobDefaults {
    private static final String FIELD = "defaults";

    private ClusterDefaults cluster = ClusterDefaults.LATEST;

    void use(ClusterDefaults current) {
        cluster = current;
    }

    /**
     * Returns what a gang without a record must record now, because later defaults would not show that it is from 0.3 or
     * earlier. Gangs are the only jobs for which 0.3 and 0.4 differ.
     */
    Optional<ClusterDefaults> forEarlierGangs() {
        return Optional.of(new ClusterDefaults(3, false)).filter(any -> !cluster.hasBehaviorOf04());
    }

    /** Returns what a new job or stored definition records. */
    Optional<ClusterDefaults> current() {
        return Optional.of(cluster);
    }

    ClusterDefaults of(Job job) {
        return job.recordedDefaults().or(this::forEarlierGangs).orElseGet(() -> new ClusterDefaults(4, false));
    }

    static Optional<ClusterDefaults> read(JsonNode record) {
        return ClusterDefaults.parse(record.path(FIELD).asText());
    }

    static ObjectNode write(ObjectNode record, Optional<ClusterDefaults> defaults) {
        defaults.ifPresent(known -> record.put(FIELD, known.text()));
        return record;
    }
}
