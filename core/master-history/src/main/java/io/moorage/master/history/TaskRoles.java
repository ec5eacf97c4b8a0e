package io.moorage.master.history;

import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import java.util.LinkedHashMap;
import java.util.Optional;

/** The roles of recent tasks, which authorize a tenant's events and logs after a task has left the state. */
final class TaskRoles {
    static final int TASKS_MAX = Math.max(1, Integer.getInteger("moorage.history.maxTaskRoles", 100_000));
    /** Tasks in {@code *} rarely belong to a tenant, so they get little memory and displace no others. */
    static final int DEFAULT_ROLE_TASKS_MAX = 2_000;

    private final LinkedHashMap<TaskKey, Role> named = new LinkedHashMap<>();
    private final LinkedHashMap<TaskKey, Role> unnamed = new LinkedHashMap<>();

    synchronized void record(TaskKey task, Role role) {
        boolean isDefault = role.equals(Role.DEFAULT);
        (isDefault ? named : unnamed).remove(task);
        var tasks = isDefault ? unnamed : named;
        tasks.putLast(task, role);
        if (tasks.size() > (isDefault ? DEFAULT_ROLE_TASKS_MAX : TASKS_MAX)) {
            tasks.pollFirstEntry();
        }
    }

    synchronized Optional<Role> find(TaskKey task) {
        return Optional.ofNullable(named.getOrDefault(task, unnamed.get(task)));
    }
}
