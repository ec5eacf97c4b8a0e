package io.moorage.agent.runtime.build;

import io.moorage.agent.runtime.ForwardingContainerizer;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.StatusReason;
import io.moorage.api.bundle.ImageBuild;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A runtime that runs a builder for the command of {@link ImageBuild}, and delays its exit until the image is stored. */
final class BuildContainerizer extends ForwardingContainerizer {
    private static final Logger LOG = LoggerFactory.getLogger(BuildContainerizer.class);
    private static final Duration DISK_INTERVAL = Duration.ofMillis(500);
    /** Less than the reserve that the agent restores by removing caches, so that those go first. */
    private static final long FREE_BYTES_MIN = 768 << 20;

    private static final int FREE_FRACTION_MIN = 14;
    private static final int SIGKILL = 9;

    private final ImageBuilds builds;
    private final BuildResults results;
    private final Map<ContainerId, ContainerConfig> known = new ConcurrentHashMap<>();
    private final Map<ContainerId, Thread> finishing = new ConcurrentHashMap<>();
    private final Set<ContainerId> outOfSpace = ConcurrentHashMap.newKeySet();
    private volatile ContainerListener listener = event -> {};
    private volatile boolean closed;

    BuildContainerizer(Containerizer runtime, ImageBuilds builds, BuildResults results) {
        super(runtime);
        this.builds = builds;
        this.results = results;
    }

    @Override
    public void recover(List<ContainerConfig> containers, ContainerListener events) {
        listener = events;
        for (var config : containers) {
            if (ImageBuild.isBuild(config.task())) {
                known.put(config.containerId(), config);
                try {
                    builds.adopt(config);
                } catch (IOException e) {
                    LOG.warn(
                            "Cannot find the layers of build '{}': {}.",
                            config.task().taskId().value(),
                            e.getMessage());
                }
            }
        }
        runtime.recover(containers, this::report);
    }

    @Override
    public void launch(ContainerConfig config) {
        if (!ImageBuild.isBuild(config.task())) {
            runtime.launch(config);
        } else if (known.putIfAbsent(config.containerId(), config) == null) {
            try {
                runtime.launch(builds.prepare(config));
            } catch (IOException e) {
                report(new ContainerEvent.Failed(
                        config.containerId(), "Cannot build the image: %s.".formatted(e.getMessage())));
            }
        }
    }

    private void report(ContainerEvent event) {
        var id = event.containerId();
        var config = known.get(id);
        if (config == null || event instanceof ContainerEvent.Progress) {
            listener.on(event);
        } else if (event instanceof ContainerEvent.Started) {
            Thread.ofVirtual().name("build-disk").start(() -> watchDisk(id));
            listener.on(event);
        } else {
            builds.caches().release(id);
            if (event instanceof ContainerEvent.Exited exited) {
                var thread = Thread.ofPlatform().daemon().name("build-result").unstarted(() -> finish(config, exited));
                finishing.put(id, thread);
                thread.start();
            } else {
                listener.on(event);
            }
        }
    }

    /** The layers are outside the sandbox, so a full disk would otherwise evict other tasks in the build's place. */
    private void watchDisk(ContainerId id) {
        try {
            for (var cache = builds.caches().of(id);
                    cache.isPresent() && !closed;
                    cache = builds.caches().of(id)) {
                var disk = cache.get().directory().toFile();
                if (disk.getUsableSpace() < Math.min(FREE_BYTES_MIN, disk.getTotalSpace() / FREE_FRACTION_MIN)) {
                    outOfSpace.add(id);
                    runtime.signal(id, SIGKILL);
                    return;
                }
                Thread.sleep(DISK_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** If the agent stops first, its next run receives the exit again. */
    private void finish(ContainerConfig config, ContainerEvent.Exited exited) {
        try {
            var outcome = outcome(config, exited);
            if (outcome.reason().isPresent()) {
                results.explain(config, outcome.message());
            }
            if (finishing.remove(config.containerId()) != null && !closed) {
                listener.on(outcome);
            }
        } catch (InterruptedException killed) {
            Thread.currentThread().interrupt(); // The signal has reported the exit.
        }
    }

    private ContainerEvent.Exited outcome(ContainerConfig config, ContainerEvent.Exited exited)
            throws InterruptedException {
        var id = config.containerId();
        if (!exited.exit().equals(new ExitStatus.Exited(0))) {
            return outOfSpace.contains(id)
                    ? failure(id, "The build was killed because the agent's disk is nearly full.")
                    : exited;
        }
        try {
            results.publish(config);
            return exited;
        } catch (IOException | RuntimeException e) {
            return failure(id, "Cannot finish the build: %s.".formatted(e.getMessage()));
        }
    }

    private static ContainerEvent.Exited failure(ContainerId id, String message) {
        return new ContainerEvent.Exited(
                id, new ExitStatus.Exited(1), message, Optional.of(StatusReason.CONTAINER_LIMITATION));
    }

    @Override
    public void signal(ContainerId id, int signal) {
        var thread = finishing.remove(id);
        if (thread == null) {
            runtime.signal(id, signal);
        } else {
            thread.interrupt();
            listener.on(new ContainerEvent.Exited(
                    id, new ExitStatus.Signalled(signal), "The build was killed after its last step."));
        }
    }

    @Override
    public void remove(ContainerId id) {
        if (known.remove(id) != null) {
            outOfSpace.remove(id);
            builds.caches().release(id);
        }
        runtime.remove(id);
    }

    @Override
    public void close() {
        closed = true;
        finishing.values().forEach(Thread::interrupt);
        runtime.close();
    }
}
