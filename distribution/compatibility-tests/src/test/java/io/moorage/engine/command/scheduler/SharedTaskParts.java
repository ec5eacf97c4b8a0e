package io.moorage.engine.command.scheduler;

import io.moorage.api.TaskInfo;

/** Lets the compatibility tests use {@link AlikeTasks}. */
public final class SharedTaskParts {
    private SharedTaskParts() {}

    /** Returns the second task as the master keeps it. */
    public static TaskInfo launch(TaskInfo first, TaskInfo second) {
        var alike = new AlikeTasks();
        alike.of(first);
        return alike.of(second);
    }
}
