package io.moorage.flink.recovery;

import io.moorage.flink.client.Json;
import io.moorage.flink.client.Lease;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.flink.api.common.JobID;
import org.apache.flink.streaming.api.graph.ExecutionPlan;

/**
 * The latest submission of a definition's job. The JobManager stores it together with the job and each checkpoint, and keeps it
 * after the job has ended.
 *
 * @param checkpoint the last one that this submission has completed
 * @param finished whether the job ended without failure or cancellation
 */
public record Run(String jobId, Start start, Optional<Snapshot> checkpoint, boolean finished) {
    /** The key among the JobManager's records. */
    public static final String KEY = "run";

    /** The key among the controller's records, whose value is the ID of a job that is being stopped with a savepoint. */
    public static final String STOPPING = "stopping";

    /** The key in a job's configuration, whose value is a {@link Start}. */
    public static final String START = "moorage.start";

    /** A checkpoint or savepoint. Both count with the same IDs. */
    public record Snapshot(long id, String path, long timeMillis) {}

    /**
     * A version of the job with a state.
     *
     * @param version the location of the compiled job
     * @param from the definition's field of that name
     * @param snapshot the path of the state; empty for none
     */
    public record Point(String version, String from, String snapshot) {}

    /**
     * What the controller has submitted.
     *
     * @param number one more than that of the previous run; the JobManager rejects any other
     * @param revision the submission of the definition that caused it
     * @param fallback the last version that has completed a checkpoint, with its latest state
     */
    public record Start(long number, String revision, Point point, Optional<Point> fallback) {}

    /** Returns the key of a job's plan among the JobManager's records. It exists until the job has ended. */
    public static String planKey(String jobId) {
        return RecoveryServices.PLANS + jobId;
    }

    static Optional<Run> in(Lease lease) {
        return lease.get(KEY).map(text -> Json.read(text, Run.class));
    }

    /** Returns the record to store with a plan. Rejects a late or repeated submission, which would run the job twice. */
    static Map<String, String> started(Lease lease, ExecutionPlan plan) {
        var text = plan.getJobConfiguration().getString(START, "");
        var jobId = plan.getJobID().toHexString();
        var previous = in(lease);
        if (text.isEmpty() || lease.get(planKey(jobId)).isPresent()) {
            return Map.of();
        }
        var start = Json.read(text, Start.class);
        if (start.number() != previous.map(run -> run.start().number()).orElse(0L) + 1
                || previous.flatMap(run -> lease.get(planKey(run.jobId()))).isPresent()) {
            throw new IllegalStateException("Run %d of the job has already been submitted.".formatted(start.number()));
        }
        return Map.of(KEY, Json.write(new Run(jobId, start, Optional.empty(), false)));
    }

    /** Returns the record to store with a change of a job; none if it is not the definition's. */
    static Map<String, String> changed(Lease lease, JobID jobId, UnaryOperator<Run> change) {
        return in(lease)
                .filter(run -> run.jobId().equals(jobId.toHexString()))
                .map(run -> Map.of(KEY, Json.write(change.apply(run))))
                .orElse(Map.of());
    }
}
