package io.moorage.workload;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.api.TaskId;
import io.moorage.workload.mount.VolumeKey;
import java.util.List;

/** A scheduler's record of a task that was launched and has not terminated. */
@Stable
public interface LaunchedTask {
    TaskId taskId();

    /** Returns the agent on which the task was launched. A task never changes agents. */
    AgentId agentId();

    /** Returns all tasks that the record stands for, such as a task group, starting with {@link #taskId}. They never change. */
    default List<TaskId> taskIds() {
        return List.of(taskId());
    }

    /**
     * Returns the named volumes that the task mounts, usually with {@link VolumeKey#in}. It is given up if one of them is recovered
     * on another agent.
     */
    @Experimental
    default List<VolumeKey> namedVolumes() {
        return List.of();
    }
}
