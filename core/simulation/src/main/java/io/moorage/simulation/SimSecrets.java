package io.moorage.simulation;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.ContainerId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.Role;
import io.moorage.api.SecretRules;
import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.command.secrets.SecretAccess;
import io.moorage.engine.state.ClusterState;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Holds back an agent's containers until the master has sent their secrets. Simulated values are not encrypted. */
final class SimSecrets {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    private final SimWorld world;
    private final Consumer<ContainerConfig> start;
    private final Map<Long, ContainerConfig> waiting = new HashMap<>();
    private final SimSecretUpdates updates;
    private Optional<SimLink> link = Optional.empty();
    private long requestIds;

    SimSecrets(SimWorld world, Consumer<ContainerConfig> start, SimSecretUpdates updates) {
        this.updates = updates;
        this.world = world;
        this.start = start;
    }

    /** Returns the response of a master with this state. */
    static ToAgent.SecretValues resolve(ClusterState state, AgentId agentId, ToMaster.ResolveSecrets request) {
        var values = new SecretAccess(state, agentId)
                .requester(request).stream()
                        .flatMap(task -> request.references().stream()
                                .flatMap(reference -> reference.token().isPresent()
                                        ? Stream.of(Blob.utf8("token"))
                                        : version(state, task.role(), reference.name()).stream()
                                                .map(StoredSecret.Version::ciphertext)))
                        .toList();
        return values.size() == request.references().size()
                ? new ToAgent.SecretValues(request.requestId(), values, "")
                : new ToAgent.SecretValues(request.requestId(), List.of(), "Waiting for secrets.");
    }

    private static Optional<StoredSecret.Version> version(ClusterState state, Role role, String reference) {
        var id = new SecretId(role, SecretRules.withoutVersion(reference));
        return Optional.ofNullable(state.decided().secrets().get(id))
                .flatMap(secret -> secret.version(
                        SecretRules.version(reference).orElse(secret.newest().number())));
    }

    void launch(ContainerConfig config) {
        if (config.task().secretReferences().isEmpty()) {
            start.accept(config);
        } else {
            waiting.put(++requestIds, config);
            request(requestIds);
        }
    }

    private void request(long id) {
        var config = waiting.get(id);
        if (config != null) {
            var task = config.task();
            link.ifPresent(open -> open.sendToMaster(new ToMaster.ResolveSecrets(
                    id,
                    new TaskKey(config.frameworkId(), task.taskId()),
                    task.executor().filter(ExecutorInfo::custom).isPresent(),
                    task.secretReferences())));
            world.after(RETRY_INTERVAL, () -> request(id));
        }
    }

    void received(SimLink from, ToAgent message) {
        updates.received(from, message);
        if (message instanceof ToAgent.Registered) {
            link = Optional.of(from);
        } else if (message instanceof ToAgent.SecretValues response
                && response.problem().isEmpty()) {
            Optional.ofNullable(waiting.remove(response.requestId())).ifPresent(config -> {
                updates.started(config, response.values());
                start.accept(config);
            });
        }
    }

    /** Returns whether the container was still waiting; it then never starts. */
    boolean cancel(ContainerId id) {
        return waiting.values().removeIf(config -> config.containerId().equals(id));
    }

    void disconnected() {
        updates.disconnected();
        link = Optional.empty();
    }

    void stop() {
        updates.stop();
        disconnected();
        waiting.clear();
    }
}
