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
 * @param lostWork the work that the whole group must repeat: each member's share of the cluster times its run time
 */
public record Candidate(TaskKey task, Role role, int priority, Resources frees, List<TaskKey> group, double lostWork) {
    /** Creates a task that is lost alone, and has just started. */
    public Candidate(TaskKey task, Role role, int priority, Resources frees) {
        this(task, role, priority, frees, List.of(task), 0);
    }
}
