package io.moorage.service.engine.stored;

import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import java.time.Instant;
import java.util.Optional;

/**
 * The last known state of one container of a pod instance.
 *
 * @param checked whether the container has a health check
 * @param since when its state or health last changed
 */
public record ContainerState(
        TaskId taskId, String name, TaskState state, boolean checked, Optional<Boolean> healthy, Instant since) {
    /** Applies a status. A terminal state is final, and a step back is a late duplicate. */
    ContainerState after(TaskStatus status) {
        var next = status.state() == TaskState.TASK_UNKNOWN ? TaskState.TASK_GONE : status.state();
        var health = status.healthy().or(() -> healthy);
        boolean late = state.terminal() || (state == TaskState.TASK_RUNNING && next != state && !next.terminal());
        return late || (next == state && health.equals(healthy))
                ? this
                : new ContainerState(taskId, name, next, checked, health, status.timestamp());
    }

    public static TaskId taskId(String instanceId, String container) {
        return new TaskId(instanceId + "." + container + ".1");
    }
}
