package io.moorage.flink.job;

import io.moorage.flink.client.Json;
import io.moorage.flink.client.Lease;
import io.moorage.flink.client.RejectedException;
import io.moorage.flink.recovery.Run;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Keeps the controller's records of the job's condition, its restarts and a failed submission of the definition. */
final class StatusWriter {
    private static final String STATUS = "status";
    private static final String RESTARTS = "restarts";
    private static final String REJECTED = "rejected";
    private static final String INTERVAL = "interval";
    private static final int CAUSE_LENGTH_MAX = 700;

    private final Lease lease;
    private final String version;
    private final Duration timeout;
    private String lastProblem = "";

    /** A submission of the definition that has failed. */
    record Rejection(String revision, String version, String cause) {}

    StatusWriter(Lease lease, String version, Duration timeout) {
        this.lease = lease;
        this.version = version;
        this.timeout = timeout;
    }

    /** Returns the time between the checkpoints of the job that was submitted last. Its program may have set it. */
    Duration checkpointInterval() {
        return Duration.ofMillis(lease.get(INTERVAL).map(Long::parseLong).orElse(0L));
    }

    void checkpointInterval(long millis) throws IOException {
        lease.put(INTERVAL, Long.toString(millis));
    }

    Optional<String> rejection(String revision) {
        return read(REJECTED, Rejection.class)
                .filter(rejection -> rejection.revision().equals(revision)
                        && rejection.version().equals(version))
                .map(Rejection::cause);
    }

    void reject(String revision, String cause) throws IOException {
        System.out.println("The new version has failed: " + cause);
        var text = cause.strip().replaceAll("\\s+", " ");
        lease.put(
                REJECTED,
                Json.write(new Rejection(
                        revision, version, text.substring(0, Math.min(text.length(), CAUSE_LENGTH_MAX)))));
    }

    void observe(String jobId, String session, List<FlinkRest.Failure> failures) throws IOException {
        lease.put(RESTARTS, Json.write(restarts().observe(jobId, session, failures, System.currentTimeMillis())));
    }

    long failuresOf(String jobId) {
        return restarts().jobId().equals(jobId) ? restarts().ofRun() : 0;
    }

    Optional<String> lastFailureOf(String jobId) {
        return Optional.of(restarts().cause()).filter(any -> failuresOf(jobId) > 0);
    }

    /** Logs an error once. One that needs an operator, such as a full store, is also shown as a failure. */
    void problem(Exception error) throws IOException {
        var text = Objects.requireNonNullElse(error.getMessage(), error.toString());
        if (!text.equals(lastProblem)) {
            System.out.println("Waiting: " + text);
            lastProblem = text;
        }
        if (error instanceof RejectedException && rejection(lease.revision()).isEmpty()) {
            reject(lease.revision(), text);
        }
    }

    void report(JobPlanner planner, JobPlanner.Step step, Optional<Run> run) throws IOException {
        var before = read(STATUS, StatusRecord.class).orElse(StatusRecord.NONE);
        var status = new JobStatus(
                        planner, step, run, rejection(planner.revision()), restarts(), checkpointInterval(), timeout)
                .after(before, System.currentTimeMillis());
        if (!status.message().equals(before.message()) && !status.message().isEmpty()) {
            System.out.println(status.message());
        }
        lease.put(STATUS, Json.write(status));
    }

    private Restarts restarts() {
        return read(RESTARTS, Restarts.class).orElse(Restarts.NONE);
    }

    private <T> Optional<T> read(String key, Class<T> type) {
        return lease.get(key).map(text -> Json.read(text, type));
    }
}
