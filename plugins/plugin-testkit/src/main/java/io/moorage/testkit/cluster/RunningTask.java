package io.moorage.testkit.cluster;

import io.moorage.api.ContainerId;
import io.moorage.api.Stable;
import io.moorage.api.TaskInfo;

/** A task that is actually running on a host, whether or not the master and scheduler know it. */
@Stable
public record RunningTask(SimulatedAgent agent, TaskInfo info, ContainerId container) {
    public String id() {
        return info.taskId().value();
    }

    /** Returns the name that the scheduler gave the task, which need not be unique. */
    public String name() {
        return info.name();
    }

    /** Returns the shell command or program. */
    public String command() {
        return info.command().value();
    }

    @Override
    public String toString() {
        return "'%s' on %s".formatted(id(), agent.name());
    }
}
