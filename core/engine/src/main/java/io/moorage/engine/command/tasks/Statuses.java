package io.moorage.engine.command.tasks;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.ExecutorReport;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.engine.change.Preemption;
import java.time.Instant;
import java.util.Optional;

/** Statuses of the master's own making: no uuid, never acknowledged, repeated only by reconciliation. */
public final class Statuses {
    private Statuses() {}

    public static TaskStatus of(
            TaskId taskId,
            TaskState state,
            StatusReason reason,
            String message,
            Optional<AgentId> agentId,
            Instant now) {
        return new TaskStatus(
                taskId,
                state,
                StatusSource.MASTER,
                Optional.of(reason),
                message,
                agentId,
                now,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** With what the task's agent said last of its health, its check and its container. */
    public static TaskStatus with(TaskStatus made, Optional<TaskStatus> known) {
        return new TaskStatus(
                made.taskId(),
                made.state(),
                made.source(),
                made.reason(),
                made.message(),
                made.agentId(),
                made.timestamp(),
                made.uuid(),
                known.flatMap(TaskStatus::healthy),
                made.exit(),
                known.flatMap(TaskStatus::container),
                known.flatMap(TaskStatus::check),
                known.flatMap(TaskStatus::executor)
                        .map(report -> new ExecutorReport(report.executorId(), Blob.EMPTY, report.labels())));
    }

    /** Returns an equal status with the master's own ID objects, so that the decoded copies are not retained. */
    static TaskStatus sharingIds(TaskStatus status, TaskId taskId, AgentId agentId) {
        return new TaskStatus(
                taskId,
                status.state(),
                status.source(),
                status.reason(),
                status.message(),
                status.agentId().map(id -> id.equals(agentId) ? agentId : id),
                status.timestamp(),
                status.uuid(),
                status.healthy(),
                status.exit(),
                status.container(),
                status.check(),
                status.executor(),
                status.healthResults());
    }

    /** What an agent says, in words that the framework knows: its tasks that were killed to drain a host are killed to it. */
    static TaskStatus heard(TaskStatus status, boolean partitionAware) {
        if (partitionAware || status.state() != TaskState.TASK_GONE_BY_OPERATOR) {
            return status;
        }
        return status.with(TaskState.TASK_KILLED, status.reason(), status.message());
    }

    /** The end of a task that was ended for another role's sake says so, whatever it came to on its way. */
    static TaskStatus preempted(TaskStatus status, Preemption why) {
        if (status.state() != TaskState.TASK_KILLED && status.state() != TaskState.TASK_KILLING) {
            return status;
        }
        return status.with(status.state(), Optional.of(StatusReason.CONTAINER_PREEMPTED), why.sentence());
    }

    /** A framework that is not partition-aware knows only TASK_LOST for all of these. */
    public static TaskState legacy(TaskState state, boolean partitionAware) {
        return partitionAware ? state : TaskState.TASK_LOST;
    }
}
