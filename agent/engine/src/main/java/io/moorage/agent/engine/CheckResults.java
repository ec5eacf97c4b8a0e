package io.moorage.agent.engine;

import io.moorage.api.ContainerId;
import io.moorage.api.TaskState;
import java.util.Optional;

/** Reports the results of the checks that the agent runs. They are ignored once a task is being killed. */
record CheckResults(Streams streams, Session session, ExecutorLifecycle lifecycle) {
    void health(Turn turn, AgentInput.HealthChanged changed) {
        running(turn, changed.containerId()).ifPresent(held -> {
            var status = Statuses.health(turn, held, changed.healthy(), changed.message());
            streams.queue(turn, session, held, status.withHealthResults(changed.results()));
            if (changed.kill() && !lifecycle.sidecars().stopUnhealthy(turn, held, changed.message())) {
                lifecycle.stopNow(turn, changed.containerId(), Optional.empty());
            }
        });
    }

    /** Reports a result that differs from the last reported one. */
    void checked(Turn turn, AgentInput.Checked checked) {
        running(turn, checked.containerId())
                .filter(held -> !held.check().equals(Optional.of(checked.status())))
                .ifPresent(held -> streams.queue(turn, session, held, Statuses.checked(turn, held, checked.status())));
    }

    static Optional<HeldTask> running(Turn turn, ContainerId id) {
        return Optional.ofNullable(turn.image().containers().get(id))
                .filter(held -> held.state() == TaskState.TASK_RUNNING
                        && !held.restarting()
                        && held.killDeadline().isEmpty());
    }
}
