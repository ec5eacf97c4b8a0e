package io.moorage.batch.engine;

import io.moorage.workload.Turn;
import io.moorage.workload.launch.Alarms;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Ends the jobs whose clients have stopped renewing them. One that may have outputs is stopped and kept, and any other is deleted.
 * Deadlines are not stored, so they start again after a failover.
 */
public final class Leases {
    private final Alarms<String> deadlines = new Alarms<>();
    private final Map<String, Job> leased = new HashMap<>();
    private final BatchState state;

    Leases(BatchState state) {
        this.state = state;
    }

    /** Starts the lease of a job that is new or was just loaded. */
    void track(Turn turn, Job job) {
        if (job.definition().options().leaseSeconds().isPresent() && !job.equals(leased.get(job.id()))) {
            renew(turn, job);
        }
    }

    /** Restarts the lease of a job that has one. */
    public void renew(Turn turn, Job job) {
        leased.put(job.id(), job);
        deadlines.set(job.id(), job.definition().options().leaseSeconds().map(turn.now()::plusSeconds));
    }

    /** Ends up to {@code max} leases. The others remain due. */
    void expire(Turn turn, int max) {
        int left = max;
        for (var id = deadlines.due(turn.now()); id.isPresent() && left-- > 0; id = deadlines.due(turn.now())) {
            deadlines.set(id.get(), Optional.empty());
            // A later job may have the same ID. A finished job holds no resources, and its client may want its outputs.
            var expired = leased.remove(id.get());
            var found = state.job(id.get()).filter(job -> job.equals(expired) && !job.ending() && !job.over());
            if (found.isPresent()) {
                var job = found.get();
                if (job.mayHaveOutputs() && job.startedAt().isPresent()) {
                    state.stopped(job, true);
                    left -= job.chunkCount(); // The results of its waiting tasks are written too.
                } else {
                    state.remove(job);
                }
                state.kill(job);
            }
        }
    }

    Optional<Instant> nextDeadline() {
        return deadlines.first();
    }
}
