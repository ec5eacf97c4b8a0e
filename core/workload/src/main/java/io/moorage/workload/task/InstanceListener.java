package io.moorage.workload.task;

import io.moorage.api.Experimental;
import io.moorage.api.TaskStatus;
import io.moorage.workload.LaunchedTask;
import io.moorage.workload.Turn;

/**
 * A framework's callbacks for task status changes. Updates may arrive late or more than once. Store their consequences
 * in the same turn, because that turn's batch acknowledges the update.
 */
@Experimental
public interface InstanceListener<I extends LaunchedTask> {
    /** Called when the agent reports the task as staging, starting or running. */
    void reached(Turn turn, I instance, TaskStatus status);

    /** Called when the task is being killed for a preemption. Tasks that depend on it may fail before it has terminated. */
    default void preempting(Turn turn, I instance) {}

    /** Called when a drain of the agent has begun to kill the task. A terminal update follows. */
    default void draining(Turn turn, I instance) {}

    /** Called when the task's agent is unreachable. The task may still be running. */
    void unreachable(Turn turn, I instance);

    /** Called when the task has terminated. The framework must remove it from the tracker. */
    void ended(Turn turn, I instance, TaskStatus status);

    /** Called when the task's agent is permanently gone, so that the task's outcome will never be reported. */
    default void gone(Turn turn, I instance, TaskStatus status) {
        ended(turn, instance, status);
    }

    /** Returns whether the task is being killed. If so, the kill is sent again after a restart. */
    boolean stopping(I instance);

    /** Called when the task's agent first reports in this incarnation, or is found to be unavailable. */
    default void settled(I instance) {}

    /**
     * Called when another agent holds one of the task's named volumes, and the task's own agent has not reported its end. The
     * status is that of a drained task. The framework must remove the task from the tracker.
     */
    default void displaced(Turn turn, I instance, TaskStatus status) {
        ended(turn, instance, status);
    }
}
