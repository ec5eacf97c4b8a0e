package io.moorage.engine.command.secrets;

import io.moorage.api.AgentId;
import io.moorage.api.SecretReference;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which secrets an agent may receive: those of a task that is starting on it, and those that its tasks follow. */
public record SecretAccess(ClusterState state, AgentId agentId) {
    /** How often the followed secrets of plugin stores, which report no changes, are read again. */
    static final int EXTERNAL_INTERVAL_SECONDS = 60;

    public boolean isStarting(TaskKey key) {
        var task = tasks().get(key);
        return task != null && starting(task);
    }

    /** Returns the task that starts with exactly the requested references, or follows all of them. */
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
                .filter(task -> (starting(task) && startsWith(task.info(), request.references()))
                        || (!request.references().isEmpty() && followed(task).containsAll(request.references())))
                .findFirst();
    }

    /** The secret of a model is requested alone, and only if the agent lacks the model. */
    private static boolean startsWith(TaskInfo task, List<SecretReference> references) {
        return task.secretReferences().equals(references)
                || task.models().stream()
                        .flatMap(model -> model.secretReference().stream())
                        .anyMatch(secret -> references.equals(List.of(secret)));
    }

    /**
     * Returns the versions of the secrets that the agent's tasks follow. That of tokens changes five times in their lifetime.
     *
     * @param signer differs between masters that sign with different keys, so that a new leader replaces the tokens of the old one
     */
    public ToAgent.SecretVersions versions(ToMaster.CheckSecrets request, Instant now, Duration tokenTtl, int signer) {
        var external = intervalStart(now, EXTERNAL_INTERVAL_SECONDS);
        var ofTokens = intervalStart(now, Math.max(1, tokenTtl.toSeconds() / 5)).plusMillis(signer);
        var tasks = new ArrayList<ToAgent.SecretVersions.OfTask>();
        for (var task : tasks().values()) {
            var versions = followed(task).stream()
                    .map(reference -> {
                        if (reference.token().isPresent()) {
                            return ofTokens;
                        }
                        var stored = state.decided().secrets().get(new SecretId(task.role(), reference.name()));
                        return stored == null ? external : stored.updatedAt();
                    })
                    .toList();
            if (!versions.isEmpty()) {
                tasks.add(new ToAgent.SecretVersions.OfTask(task.key(), versions));
            }
        }
        return new ToAgent.SecretVersions(request.requestId(), tasks);
    }

    /** The offset spreads the agents' reads over the interval. */
    private Instant intervalStart(Instant now, long seconds) {
        long second = now.getEpochSecond();
        return Instant.ofEpochSecond(
                second - Math.floorMod(second + agentId.value().hashCode(), seconds));
    }

    /** Returns the secrets that a task follows, which are none once it is terminal. */
    public static List<SecretReference> followed(LiveTask task) {
        return task.latest().terminal() ? List.of() : task.info().followedSecrets();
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
