package io.moorage.engine.command.tasks;

import io.moorage.api.AgentId;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.engine.change.GoneCause;
import io.moorage.engine.command.View;
import io.moorage.engine.state.AdmittedAgent;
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
        var agent = agentId.flatMap(id -> view.decided().agent(id));
        var standing = agent.map(AdmittedAgent::standing);
        if (standing.filter(s -> s == Standing.UNREACHABLE).isPresent()) {
            return Optional.of(
                    made(key, TaskState.TASK_UNREACHABLE, aware, "The task's agent is unreachable.", agentId, now));
        }
        if (agent.filter(AdmittedAgent::leftByOrder).isPresent()) {
            // Mesos forgets a removed agent unless it was marked gone. Plugins rely on a state that is always final.
            var state = agent.get().markedGone() || !view.usesMesosApi(key.frameworkId())
                    ? TaskState.TASK_GONE_BY_OPERATOR
                    : TaskState.TASK_UNKNOWN;
            var cause = agent.get().gone()
                    ? agent.get().goneCause().map(GoneCause::description).orElse("was permanently removed")
                    : "was taken down for maintenance";
            return Optional.of(made(key, state, aware, "The task's agent %s.".formatted(cause), agentId, now));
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
