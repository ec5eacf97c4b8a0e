package io.moorage.workload.task;

import io.moorage.api.Stable;
import io.moorage.api.TaskStatus;
import io.moorage.workload.spec.MachineChoice;
import java.util.Map;

/**
 * The classification of a task's end, which a framework maps to its own retry policy. The result and the cause are
 * independent: a server that exits with 0 when a drain signals it has the result SUCCEEDED and the cause DRAIN.
 */
@Stable
public record TaskEnd(Result result, Cause cause) {
    /** What happened to the task. */
    public enum Result {
        /** The task exited with 0. */
        SUCCEEDED,
        /** The task exited with an error, exceeded a limit, or its container did not start. */
        FAILED,
        /** The task was killed, by its framework or for the {@link Cause}. */
        KILLED,
        /** The launch was rejected as invalid or unauthorized. */
        INVALID,
        /** The launch was dropped before anything ran. */
        DROPPED,
        /** The agent reports that the task's container is gone, for example after a reboot. */
        GONE,
        /** The agent is connected and does not have the task. If it never started, its launch was lost in a failover. */
        MISSING,
        /** Nobody can report the result, for example because the agent was removed. */
        UNKNOWN
    }

    /** Why the task ended. */
    public enum Cause {
        /** The result is all that is known. */
        NONE,
        /** The task reached its time limit. */
        TIME_LIMIT,
        /** The agent could not start the container, for example because of a missing image. */
        START_FAILURE,
        /** The offer was rescinded, or the agent no longer had its resources. */
        STALE_OFFER,
        /** The agent was drained. */
        DRAIN,
        /** The task was preempted, or its revocable resources were taken back. */
        PREEMPTION,
        /** The task's interruptible machine was drained or is gone. */
        INTERRUPTION
    }

    /** Classifies the status that {@link InstanceListener#ended} receives. The cause is never INTERRUPTION. */
    public static TaskEnd of(TaskStatus status) {
        return of(status, Map.of());
    }

    /** Classifies the end of a task that may have run on an interruptible machine, by its stored location. */
    public static TaskEnd of(TaskStatus status, Map<String, String> location) {
        return new TaskEnd(result(status), cause(status, location));
    }

    private static Result result(TaskStatus status) {
        return switch (status.state()) {
            case TASK_FINISHED -> Result.SUCCEEDED;
            case TASK_FAILED -> Result.FAILED;
            case TASK_KILLED -> Result.KILLED;
            case TASK_ERROR -> Result.INVALID;
            case TASK_DROPPED -> Result.DROPPED;
            case TASK_GONE -> status.uuid().isPresent() ? Result.GONE : Result.MISSING;
            case TASK_LOST, TASK_GONE_BY_OPERATOR, TASK_UNKNOWN, TASK_UNREACHABLE -> Result.UNKNOWN;
            case TASK_STAGING, TASK_STARTING, TASK_RUNNING, TASK_KILLING ->
                throw new IllegalArgumentException("Task '%s' has not ended: its state is %s."
                        .formatted(status.taskId().value(), status.state()));
        };
    }

    private static Cause cause(TaskStatus status, Map<String, String> location) {
        if (status.preempted()) {
            return Cause.PREEMPTION;
        }
        if (MachineChoice.interrupted(location, status)) {
            return Cause.INTERRUPTION;
        }
        if (status.drained()) {
            return Cause.DRAIN;
        }
        return status.reason()
                .map(reason -> switch (reason) {
                    case INVALID_OFFERS -> Cause.STALE_OFFER;
                    case MAX_COMPLETION_TIME_REACHED -> Cause.TIME_LIMIT;
                    case CONTAINER_LAUNCH_FAILED -> Cause.START_FAILURE;
                    default -> Cause.NONE;
                })
                .orElse(Cause.NONE);
    }

    /** Returns whether the task had to leave its agent: it was drained, preempted or interrupted. */
    public boolean disrupted() {
        return cause == Cause.DRAIN || cause == Cause.PREEMPTION || cause == Cause.INTERRUPTION;
    }

    /** Returns whether the cluster caused the end, so that it should cost the workload neither an attempt nor a delay. */
    public boolean blameless() {
        return disrupted() || cause == Cause.STALE_OFFER;
    }

    /** Returns whether the task exited with 0 by itself, not because it was disrupted. */
    public boolean completed() {
        return result == Result.SUCCEEDED && !disrupted();
    }
}
