package io.moorage.testkit;

import io.moorage.api.ExitStatus;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import java.util.Optional;

/** A task simulated by {@link SchedulerHost}. */
public final class SimTask {
    final TaskInfo info;
    TaskState state = TaskState.TASK_STAGING;
    Optional<ExitStatus> exit = Optional.empty();
    boolean killWanted;
    /** The last status of its agent that was sent to the scheduler. */
    Optional<TaskStatus> reported = Optional.empty();

    SimTask(TaskInfo info) {
        this.info = info;
    }

    public TaskInfo info() {
        return info;
    }

    public TaskState state() {
        return state;
    }

    /** Returns the actual exit status, if the agent knows it. */
    public Optional<ExitStatus> exit() {
        return exit;
    }

    public boolean killWanted() {
        return killWanted;
    }

    public boolean live() {
        return !state.terminal();
    }
}
