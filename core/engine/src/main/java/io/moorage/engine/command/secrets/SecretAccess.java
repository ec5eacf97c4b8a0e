package io.moorage.engine.command.secrets;

import io.moorage.api.AgentId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.moorage.link.ToMaster;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which secrets an agent may receive: only those of a task that is starting on it. */
public record SecretAccess(ClusterState state, AgentId agentId) {
    public boolean isStarting(TaskKey key) {
        var task = tasks().get(key);
        return task != null && starting(task);
    }

    /** Returns the starting task that has exactly the requested references. */
    public Optional<LiveTask> requester(ToMaster.ResolveSecrets request) {
        var tasks = tasks();
        var key = request.task();
        var candidates = request.executor()
                ? tasks.values().stream()
                        .filter(task -> task.key().frameworkId().equals(key.frameworkId())
                                && task.info()
                                        .executor()
                                        .filter(info -> info.executorId()
                                                .value()
                                                .equals(key.taskId().value()))
                                        .isPresent())
                : Stream.ofNullable(tasks.get(key));
        return candidates
                .filter(task -> starting(task) && task.info().secretReferences().equals(request.references()))
                .findFirst();
    }

    private Map<TaskKey, LiveTask> tasks() {

        return state.decided()
                .agent(agentId)
                .flatMap(state.live()::agent)
                .<Map<TaskKey, LiveTask>>map(LiveAgent::tasks)
                .orElse(Map.of());
    }

    private static boolean starting(LiveTask task) {
        return task.latest() == TaskState.TASK_STAGING || task.latest() == TaskState.TASK_STARTING;
    }
}
