package io.moorage.flink.job;

import io.moorage.flink.recovery.Run;
import java.time.Duration;
import java.util.Optional;

/**
 * Derives the next status record from what the controller knows.
 *
 * @param rejection why the latest submission of the definition has failed
 * @param interval the time between the job's checkpoints
 */
record JobStatus(
        JobPlanner planner,
        JobPlanner.Step step,
        Optional<Run> run,
        Optional<String> rejection,
        Restarts restarts,
        Duration interval,
        Duration timeout) {
    /** A job that fails more often than this is not making progress, even if it completes checkpoints in between. */
    private static final Duration STABLE_AFTER = Duration.ofSeconds(30);

    StatusRecord after(StatusRecord before, long now) {
        var checkpoint = run.flatMap(Run::checkpoint);
        long checkpointAt = checkpoint.map(Run.Snapshot::timeMillis).orElse(before.checkpointAt());
        long progressAt = progressAt(before, checkpointAt, now);
        var patience = interval.multipliedBy(3).plus(STABLE_AFTER.multipliedBy(2));
        var state = state(planner, step, run);
        // After a submission that has not restarted the job, only a further checkpoint shows that it works.
        if (state == StatusRecord.State.RUNNING
                && checkpointAt == before.checkpointAt()
                && (before.state() == StatusRecord.State.STARTING
                        || !before.revision().equals(planner.revision()))
                && now - progressAt < patience.toMillis()) {
            state = StatusRecord.State.STARTING;
        }
        var message = message(state);
        boolean finished = step.action() == JobPlanner.Action.WAIT
                && run.filter(Run::finished).isPresent();
        return new StatusRecord(
                planner.revision(),
                state,
                message,
                message.equals(before.message()) ? before.since() : now,
                checkpoint.map(Run.Snapshot::id).orElse(before.checkpoint()),
                checkpointAt,
                finished ? 0 : progressAt,
                patience.toSeconds(),
                timeout.plus(interval).toSeconds(),
                restarts.total(),
                restarts.cause());
    }

    private String message(StatusRecord.State state) {
        return switch (state) {
            case STARTING ->
                rejection
                        .filter(any -> run.isPresent())
                        .map(text -> "Returning to the previous version, because the new one failed: " + text)
                        .orElseGet(this::activity);
            case RUNNING -> "";
            case FINISHED -> "The job has finished.";
            case FAILED ->
                (run.filter(one -> one.checkpoint().isPresent() && !one.finished())
                                        .isPresent()
                                ? "The new version failed, so the previous one runs: "
                                : "The job did not start: ")
                        + rejection.orElse("");
        };
    }

    /** A submission gives the job time to start, as after a removal. */
    private long progressAt(StatusRecord before, long checkpointAt, long now) {
        boolean advanced = checkpointAt != before.checkpointAt();
        if (before.progressAt() == 0) {
            return advanced ? now : 0;
        }
        boolean stable = now - restarts.lastAt() > STABLE_AFTER.toMillis();
        return (advanced && stable) || !before.revision().equals(planner.revision()) ? now : before.progressAt();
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

    private String activity() {
        return switch (step.action()) {
            case COMPILE -> "Compiling the job";
            case STOP -> "Stopping the job with a savepoint";
            case CANCEL -> "Cancelling the job";
            case SUBMIT -> "Submitting the job";
            case WAIT, REJECT -> "Waiting for a checkpoint";
        };
    }
}
