package io.moorage.cron.engine;

import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.framework.model.ImageTag;
import io.moorage.workload.Turn;
import io.moorage.workload.clock.ClockCorrection;
import io.moorage.workload.task.InstanceListener;
import java.time.Instant;
import java.util.Map;

/** What facts about launched runs mean. */
final class InstanceFacts implements InstanceListener<Instance> {
    private final CronState state;
    private final Attempts attempts;

    InstanceFacts(CronState state, Attempts attempts) {
        this.state = state;
        this.attempts = attempts;
    }

    @Override
    public void reached(Turn turn, Instance instance, TaskStatus status) {
        noteImage(instance, status);
        if (status.state() == TaskState.TASK_STARTING) {
            state.progressed(instance, turn.now());
        }
        state.put(
                status.state() == TaskState.TASK_RUNNING
                        ? instance.startedAt(startTime(turn, instance, status))
                        : instance.reachable());
    }

    @Override
    public void unreachable(Turn turn, Instance instance) {
        state.put(instance.unreachableSince(turn.now()));
    }

    @Override
    public void ended(Turn turn, Instance instance, TaskStatus status) {
        noteImage(instance, status);
        attempts.ended(turn, instance, status);
    }

    @Override
    public boolean stopping(Instance instance) {
        return instance.stopping().isPresent();
    }

    @Override
    public void settled(Instance instance) {
        state.touch(instance);
    }

    private void noteImage(Instance instance, TaskStatus status) {
        var digests = ImageTag.reportedDigest(status)
                .map(digest -> Map.of(ImageTag.NO_STEP, digest))
                .orElse(Map.of());
        boolean succeeded = status.state() == TaskState.TASK_FINISHED;
        state.job(instance.run().job())
                .flatMap(job -> state.images().update(job, status.taskId(), digests, succeeded))
                .ifPresent(state::put);
    }

    /** The time limit counts from the start, so a time that shows the agent's clock to be wrong is not used. */
    private static Instant startTime(Turn turn, Instance instance, TaskStatus status) {
        var at = status.timestamp();
        return at.isAfter(turn.now().plus(ClockCorrection.TOLERANCE))
                        || at.isBefore(instance.stagedAt().minus(ClockCorrection.TOLERANCE))
                ? turn.now()
                : at;
    }
}
