package io.moorage.engine.preemption;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import java.util.List;

/**
 * A task that may be stopped.
 *
 * @param frees the unreserved scalars that others can use afterwards
 * @param group the tasks that are lost with it, itself included: its gang or task group. Members share one list.
 */
public record Candidate(TaskKey task, Role role, int priority, Resources frees, List<TaskKey> group) {
    /** Creates a task that is lost alone. */
    public Candidate(TaskKey task, Role role, int priority, Resources frees) {
        this(task, role, priority, frees, List.of(task));
    }
}
