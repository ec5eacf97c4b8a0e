package io.moorage.batch.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.ClusterDefaults;
import io.moorage.workload.state.StateWriter;
import io.moorage.workload.state.StoredJson;
import java.util.Optional;

/**
 * Decides which release's behavior a job has. Jobs and stored definitions record the cluster's defaults when they are
 * created, and keep them when the operator adopts newer ones. Those from before 0.5 have no such record.
 */
final class JobDefaults {
    private static final String FIELD = "defaults";

    private ClusterDefaults cluster = ClusterDefaults.LATEST;

    /** Whether the jobs without a record are from 0.3 or earlier. This is stored, because later defaults do not show it. */
    private boolean before04;

    void restore() {
        before04 = true;
    }

    /** Sets the cluster's defaults. Gangs are the only jobs for which 0.3 and 0.4 differ. */
    void use(ClusterDefaults current, boolean hasEarlierGangs, StateWriter writer) {
        cluster = current;
        if (!before04 && hasEarlierGangs && !current.hasBehaviorOf04()) {
            before04 = true;
            writer.put(StateKey.BEFORE_04.of(""), StoredJson.begin(StateCodec.VERSION));
        }
    }

    /** Returns what a new job or stored definition records. */
    Optional<ClusterDefaults> current() {
        return Optional.of(cluster);
    }

    ClusterDefaults of(Job job) {
        return job.recordedDefaults()
                .orElseGet(() -> new ClusterDefaults(before04 || !cluster.hasBehaviorOf04() ? 3 : 4, false));
    }

    static Optional<ClusterDefaults> read(JsonNode record) {
        return ClusterDefaults.parse(record.path(FIELD).asText());
    }

    static ObjectNode write(ObjectNode record, Optional<ClusterDefaults> defaults) {
        defaults.ifPresent(known -> record.put(FIELD, known.text()));
        return record;
    }
}
