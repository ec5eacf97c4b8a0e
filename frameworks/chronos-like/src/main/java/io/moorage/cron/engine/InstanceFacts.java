package io.moorage.cron.engine;

import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.workload.Turn;
import io.moorage.workload.clock.ClockCorrection;
import io.moorage.workload.task.InstanceListener;
import java.time.Instant;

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

    /** The time limit counts from the start, so a time that shows the agent's clock to be wrong is not used. */
    private static Instant startTime(Turn turn, Instance instance, TaskStatus status) {
        var at = status.timestamp();
        return at.isAfter(turn.now().plus(ClockCorrection.TOLERANCE))
                        || at.isBefore(instance.stagedAt().minus(ClockCorrection.TOLERANCE))
                ? turn.now()
                : at;
    }
}
