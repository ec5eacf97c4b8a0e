package io.moorage.simulation;

import io.moorage.agent.engine.AgentInput;
import io.moorage.api.Blob;
import io.moorage.api.ContainerId;
import io.moorage.api.SecretReference;
import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Polls for the secrets that an agent's running containers follow. Simulated values are not encrypted. */
final class SimSecretUpdates {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private record Use(ContainerId container, SecretReference secret) {}

    private record Read(Use use, Instant version) {}

    private final SimWorld world;
    private final SimHost host;
    private final Consumer<AgentInput> engine;

    /** The values that tasks have. Like tmpfs, they outlive the agent's process. */
    private final Map<Use, Blob> values = new HashMap<>();

    private final Map<Use, Instant> versions = new HashMap<>();
    private final Map<Long, Read> reads = new HashMap<>();
    private Optional<SimLink> link = Optional.empty();
    private boolean polling;

    /** Counts down, because {@link SimSecrets} counts up on the same link. */
    private long requestIds;

    SimSecretUpdates(SimWorld world, SimHost host, Consumer<AgentInput> engine) {
        this.world = world;
        this.host = host;
        this.engine = engine;
    }

    /** Records the values with which a container starts. */
    void started(ContainerConfig config, List<Blob> resolved) {
        var references = config.task().secretReferences();
        for (var secret : config.task().followedSecrets()) {
            values.put(new Use(config.containerId(), secret), resolved.get(references.indexOf(secret)));
            if (!polling) {
                polling = true;
                world.after(INTERVAL, this::poll);
            }
        }
    }

    /** Returns the values that a container has of the secrets that it follows. */
    List<Blob> valuesOf(ContainerConfig config) {
        return config.task().followedSecrets().stream()
                .flatMap(secret -> Stream.ofNullable(values.get(new Use(config.containerId(), secret))))
                .toList();
    }

    private void poll() {
        link.ifPresent(open -> open.sendToMaster(new ToMaster.CheckSecrets(--requestIds)));
        world.after(INTERVAL, this::poll);
    }

    void received(SimLink from, ToAgent message) {
        if (message instanceof ToAgent.Registered) {
            link = Optional.of(from);
        } else if (message instanceof ToAgent.SecretVersions response) {
            response.tasks()
                    .forEach(task -> host.running().stream()
                            .filter(config -> task.task()
                                    .equals(new TaskKey(
                                            config.frameworkId(), config.task().taskId())))
                            .forEach(config -> request(from, config, task)));
        } else if (message instanceof ToAgent.SecretValues response) {
            var read = reads.remove(response.requestId());
            if (read != null && response.problem().isEmpty()) {
                apply(read, response.values().getFirst());
            }
        }
    }

    private void request(SimLink to, ContainerConfig config, ToAgent.SecretVersions.OfTask current) {
        var version = current.versions().iterator();
        for (var secret : config.task().followedSecrets()) {
            var read = new Read(new Use(config.containerId(), secret), version.next());
            if (!read.version().equals(versions.get(read.use()))) {
                reads.put(--requestIds, read);
                to.sendToMaster(new ToMaster.ResolveSecrets(requestIds, current.task(), false, List.of(secret)));
            }
        }
    }

    private void apply(Read read, Blob value) {
        var use = read.use();
        versions.put(use, read.version());
        if (!Objects.equals(value, values.get(use))) {
            if (use.secret().rewritesFiles()) {
                values.put(use, value);
            }
            engine.accept(new AgentInput.FilesChanged(
                    use.container(), List.of(use.secret().label())));
        }
    }

    void disconnected() {
        link = Optional.empty();
        reads.clear();
    }

    void stop() {
        disconnected();
        versions.clear();
    }
}
