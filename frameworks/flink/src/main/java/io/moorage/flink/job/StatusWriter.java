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

    /** A job that fails more often than this is not making progress, even if it completes checkpoints in between. */
    private static final Duration STABLE_AFTER = Duration.ofSeconds(30);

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
        var before = read(STATUS, StatusRecord.class)
                .orElse(new StatusRecord("", StatusRecord.State.STARTING, "", 0, 0, 0, 0, 0, 0, 0, ""));
        var cause = rejection(planner.revision());
        long now = System.currentTimeMillis();
        var checkpoint = run.flatMap(Run::checkpoint);
        long checkpointAt = checkpoint.map(Run.Snapshot::timeMillis).orElse(before.checkpointAt());
        long progressAt = progressAt(before, planner.revision(), checkpointAt, now);
        var patience = checkpointInterval().multipliedBy(3).plus(STABLE_AFTER.multipliedBy(2));
        var state = state(planner, step, run);
        // After a submission that has not restarted the job, only a further checkpoint shows that it works.
        if (state == StatusRecord.State.RUNNING
                && checkpointAt == before.checkpointAt()
                && (before.state() == StatusRecord.State.STARTING
                        || !before.revision().equals(planner.revision()))
                && now - progressAt < patience.toMillis()) {
            state = StatusRecord.State.STARTING;
        }
        var message = switch (state) {
            case STARTING ->
                cause.filter(any -> run.isPresent())
                        .map(text -> "Returning to the previous version, because the new one failed: " + text)
                        .orElseGet(() -> activity(step));
            case RUNNING -> "";
            case FINISHED -> "The job has finished.";
            case FAILED ->
                (run.filter(one -> one.checkpoint().isPresent() && !one.finished())
                                        .isPresent()
                                ? "The new version failed, so the previous one runs: "
                                : "The job did not start: ")
                        + cause.orElse("");
        };
        boolean finished = step.action() == JobPlanner.Action.WAIT
                && run.filter(Run::finished).isPresent();
        if (!message.equals(before.message()) && !message.isEmpty()) {
            System.out.println(message);
        }
        lease.put(
                STATUS,
                Json.write(new StatusRecord(
                        planner.revision(),
                        state,
                        message,
                        message.equals(before.message()) ? before.since() : now,
                        checkpoint.map(Run.Snapshot::id).orElse(before.checkpoint()),
                        checkpointAt,
                        finished ? 0 : progressAt,
                        patience.toSeconds(),
                        timeout.plus(checkpointInterval()).toSeconds(),
                        restarts().total(),
                        restarts().cause())));
    }

    /** A submission gives the job time to start, as after a removal. */
    private long progressAt(StatusRecord before, String revision, long checkpointAt, long now) {
        boolean advanced = checkpointAt != before.checkpointAt();
        if (before.progressAt() == 0) {
            return advanced ? now : 0;
        }
        boolean stable = now - restarts().lastAt() > STABLE_AFTER.toMillis();
        return (advanced && stable) || !before.revision().equals(revision) ? now : before.progressAt();
    }

    static StatusRecord.State state(JobPlanner planner, JobPlanner.Step step, Optional<Run> run) {
        if (step.action() != JobPlanner.Action.WAIT) {
            return StatusRecord.State.STARTING;
        }
        boolean works = run.filter(one -> one.checkpoint().isPresent() || one.finished())
                .isPresent();
        if (works
                && run.orElseThrow()
                        .start()
                        .point()
                        .version()
                        .equals(planner.wanted().version())) {
            return run.orElseThrow().finished() ? StatusRecord.State.FINISHED : StatusRecord.State.RUNNING;
        }
        boolean returning = !works && run.flatMap(one -> one.start().fallback()).isPresent();
        return planner.rejected() && !returning ? StatusRecord.State.FAILED : StatusRecord.State.STARTING;
    }

    private static String activity(JobPlanner.Step step) {
        return switch (step.action()) {
            case COMPILE -> "Compiling the job";
            case STOP -> "Stopping the job with a savepoint";
            case CANCEL -> "Cancelling the job";
            case SUBMIT -> "Submitting the job";
            case WAIT, REJECT -> "Waiting for a checkpoint";
        };
    }

    private Restarts restarts() {
        return read(RESTARTS, Restarts.class).orElse(Restarts.NONE);
    }

    private <T> Optional<T> read(String key, Class<T> type) {
        return lease.get(key).map(text -> Json.read(text, type));
    }
}
