package io.moorage.service.engine.stored;

import io.moorage.api.ContainerStatus;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.framework.state.Required;
import java.time.Instant;
import java.util.Optional;

/**
 * The last known state of one container of a pod instance.
 *
 * @param checked whether the container has a health check
 * @param since when its state, health or restarts last changed
 * @param restarts present once the agent has restarted this sidecar alone
 */
public record ContainerState(
        TaskId taskId,
        String name,
        TaskState state,
        @Required boolean checked,
        Optional<Boolean> healthy,
        Instant since,
        Optional<ContainerStatus.Restarts> restarts) {
    public ContainerState(
            TaskId taskId, String name, TaskState state, boolean checked, Optional<Boolean> healthy, Instant since) {
        this(taskId, name, state, checked, healthy, since, Optional.empty());
    }

    /** Returns whether this is a sidecar that is down, and that its agent will start again. */
    public boolean restarting() {
        return !state.terminal()
                && restarts.filter(ContainerStatus.Restarts::waiting).isPresent();
    }

    /** Describes the restarts of a sidecar. */
    public Optional<String> restartSentence() {
        return restarts.map(known -> "Sidecar '%s' %s (restarts: %d). Last exit: %s."
                .formatted(
                        name,
                        restarting() ? "is down and will restart" : "has restarted",
                        known.count(),
                        known.cause().replaceFirst("\\.$", "")));
    }

    /** Applies a status. A terminal state is final, and a step back is a late duplicate. */
    ContainerState after(TaskStatus status) {
        var next = status.state() == TaskState.TASK_UNKNOWN ? TaskState.TASK_GONE : status.state();
        var health = status.healthy().or(() -> healthy);
        var restarted = status.container().flatMap(ContainerStatus::restarts).or(() -> restarts);
        boolean late = state.terminal() || (state == TaskState.TASK_RUNNING && next != state && !next.terminal());
        return late || (next == state && health.equals(healthy) && restarted.equals(restarts))
                ? this
                : new ContainerState(taskId, name, next, checked, health, status.timestamp(), restarted);
    }

    public static TaskId taskId(String instanceId, String container) {
        return new TaskId(instanceId + "." + container + ".1");
    }
}
