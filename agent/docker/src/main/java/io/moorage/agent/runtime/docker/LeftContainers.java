package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Container;
import io.moorage.agent.runtime.isolation.DockerIdleParent;
import io.moorage.api.ContainerId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/** Containers that go on under the engine when their agent has stopped. Every call blocks for the engine's answer. */
public final class LeftContainers {
    private static final Duration CALL_MAX = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(200);

    private final String owner;
    private final Map<String, String> labels;

    /** Of the agent whose containers have that owner; see {@link DockerConfig#owner}. */
    public LeftContainers(String owner) {
        this.owner = owner;
        labels = Map.of(ContainerLabels.AGENT, owner);
    }

    /** How many run. */
    public int count() throws EngineUnavailableException {
        try (var engine = new DockerEngine(Optional.empty(), CALL_MAX)) {
            return runningTasks(engine).size();
        }
    }

    /** Returns Docker's volumes with what the agent's services have written outside of declared ones. */
    public List<String> dataVolumes() throws EngineUnavailableException {
        try (var engine = new DockerEngine(Optional.empty(), CALL_MAX)) {
            return new DataVolumes(engine, owner).all();
        }
    }

    /**
     * Stops all of them in parallel, each with its grace period, and removes them.
     *
     * @param stopping receives each running container before it is stopped
     * @return how many ran
     */
    public int end(Function<ContainerId, Duration> gracePeriods, Consumer<ContainerId> stopping)
            throws EngineUnavailableException {
        try (var engine = new DockerEngine(Optional.empty(), CALL_MAX)) {
            var running = runningTasks(engine);
            try (var threads = Executors.newCachedThreadPool()) {
                for (var container : running) {
                    var id = ContainerLabels.containerId(container.getLabels());
                    id.ifPresent(stopping);
                    var grace = id.map(gracePeriods).orElse(Duration.ZERO);
                    threads.execute(() -> stop(engine, container.getId(), grace));
                }
            }
            for (var container : list(engine, true)) {
                try {
                    engine.call(docker -> docker.removeContainerCmd(container.getId())
                            .withForce(true)
                            .exec());
                } catch (NotFoundException | ConflictException gone) {
                    // It is already removed, or being removed.
                }
            }
            new DockerIdleParent(owner).removeIfEmpty();
            return running.size();
        }
    }

    private static void stop(DockerEngine engine, String id, Duration grace) {
        try {
            if (ShellTermination.signalAll(engine, id)) {
                long until = System.nanoTime() + grace.toNanos();
                while (until - System.nanoTime() > 0 && EngineState.ask(engine, id) instanceof EngineState.Running) {
                    LockSupport.parkNanos(POLL.toNanos());
                }
                engine.call(docker -> docker.killContainerCmd(id).exec());
            } else {
                int seconds = Math.toIntExact(Math.ceilDiv(grace.toMillis(), 1000));
                engine.call(
                        CALL_MAX.plus(grace),
                        docker ->
                                docker.stopContainerCmd(id).withTimeout(seconds).exec());
            }
        } catch (DockerException | EngineUnavailableException e) {
            // It has exited, or the forced removal that follows kills it.
        }
    }

    /** Leaves out the holders of group networks, which must outlive their members. */
    private List<Container> runningTasks(DockerEngine engine) throws EngineUnavailableException {
        return list(engine, false).stream()
                .filter(container -> container.getLabels().containsKey(ContainerLabels.TASK))
                .toList();
    }

    private List<Container> list(DockerEngine engine, boolean all) throws EngineUnavailableException {
        return engine.call(docker -> docker.listContainersCmd()
                .withShowAll(all)
                .withLabelFilter(labels)
                .exec());
    }
}
