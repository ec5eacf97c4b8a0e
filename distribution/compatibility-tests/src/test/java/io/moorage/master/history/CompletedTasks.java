package io.moorage.master.history;

import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;

/** Lets the compatibility tests see what the history keeps of a completed task. */
public final class CompletedTasks {
    private CompletedTasks() {}

    public static TaskInfo kept(TaskInfo task) {
        var key = new TaskKey(new FrameworkId("f"), task.taskId());
        return RecordedTask.of(key, task, Role.DEFAULT, task.agentId(), TaskState.TASK_FINISHED)
                .over()
                .info();
    }
}
