package io.moorage.engine.command.tasks;

import io.moorage.api.AgentId;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.engine.command.View;
import io.moorage.engine.state.AdmittedAgent.Standing;
import io.moorage.engine.state.LiveTask;
import java.time.Instant;
import java.util.Optional;

/** What a master knows of a task, in Mesos' order of answers; empty means silence: ask again later. */
public final class Reconciliation {
    private Reconciliation() {}

    static Optional<TaskStatus> answer(View view, TaskKey key, Optional<AgentId> agentId, Instant now) {
        var task = view.task(key);
        if (task.isPresent()) {
            return Optional.of(latest(task.get(), now));
        }
        boolean aware = view.partitionAware(key.frameworkId());
        var awaited = view.live().awaited();
        if (agentId.isEmpty() ? !awaited.isEmpty() : awaited.containsKey(agentId.get())) {
            return Optional.empty();
        }
        var standing = agentId.flatMap(id -> view.decided().agent(id)).map(agent -> agent.standing());
        if (standing.filter(s -> s == Standing.UNREACHABLE).isPresent()) {
            return Optional.of(
                    made(key, TaskState.TASK_UNREACHABLE, aware, "The task's agent is unreachable.", agentId, now));
        }
        if (standing.filter(s -> s == Standing.GONE).isPresent()) {
            var sentence = "The task's agent was marked gone by an operator.";
            return Optional.of(made(key, TaskState.TASK_GONE_BY_OPERATOR, aware, sentence, agentId, now));
        }
        if (standing.filter(s -> s == Standing.DOWN).isPresent()) {
            var sentence = "The task's agent was taken down for maintenance.";
            return Optional.of(made(key, TaskState.TASK_GONE_BY_OPERATOR, aware, sentence, agentId, now));
        }
        if (standing.isPresent()) {
            return Optional.of(made(
                    key,
                    TaskState.TASK_GONE,
                    aware,
                    "The agent is registered but does not have this task.",
                    agentId,
                    now));
        }
        return Optional.of(made(key, TaskState.TASK_UNKNOWN, aware, "No agent has this task.", agentId, now));
    }

    public static TaskStatus latest(LiveTask task, Instant now) {
        var made = Statuses.of(
                task.key().taskId(),
                task.status().map(TaskStatus::state).orElse(task.latest()),
                StatusReason.RECONCILIATION,
                "Latest task state known to the master.",
                Optional.of(task.agentId()),
                now);
        return Statuses.with(made, task.status());
    }

    private static TaskStatus made(
            TaskKey key, TaskState state, boolean aware, String message, Optional<AgentId> agentId, Instant now) {
        return Statuses.of(
                key.taskId(), Statuses.legacy(state, aware), StatusReason.RECONCILIATION, message, agentId, now);
    }
}
