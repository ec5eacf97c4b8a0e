package io.moorage.agent.runtime.build;

import io.moorage.agent.runtime.launch.LaunchStep;
import io.moorage.agent.runtime.launch.StepContext;
import io.moorage.agent.runtime.launch.StepFailedException;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.StatusReason;
import io.moorage.api.bundle.ImageBuild;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The step that runs a builder for the command of {@link ImageBuild}, and stores the image before the exit is reported. */
final class BuildStep implements LaunchStep {
    private static final Logger LOG = LoggerFactory.getLogger(BuildStep.class);
    private static final Duration DISK_INTERVAL = Duration.ofMillis(500);

    /** Less than the reserve that the agent restores by removing caches, so that those go first. */
    private static final long FREE_BYTES_MIN = 768 << 20;

    private static final int FREE_FRACTION_MIN = 14;

    private final ImageBuilds builds;
    private final BuildResults results;
    private final Set<ContainerId> outOfSpace = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    BuildStep(ImageBuilds builds, BuildResults results) {
        this.builds = builds;
        this.results = results;
    }

    @Override
    public String name() {
        return "build";
    }

    @Override
    public boolean appliesTo(ContainerConfig config) {
        return ImageBuild.isBuild(config.task());
    }

    @Override
    public void recover(List<StepContext> known) {
        for (var one : known) {
            try {
                builds.adopt(one.config());
            } catch (IOException e) {
                LOG.warn(
                        "Cannot find the layers of build '{}': {}.",
                        one.config().task().taskId().value(),
                        e.getMessage());
            }
        }
    }

    @Override
    public Change prepare(StepContext context) {
        return config -> {
            try {
                return builds.prepare(config);
            } catch (IOException e) {
                throw new StepFailedException("Cannot build the image: %s.".formatted(e.getMessage()), e);
            }
        };
    }

    @Override
    public ContainerEvent.Started started(StepContext context, ContainerEvent.Started event) {
        Thread.ofVirtual().name("build-disk").start(() -> watchDisk(context));
        return event;
    }

    /** The layers are outside the sandbox, so a full disk would otherwise evict other tasks in the build's place. */
    private void watchDisk(StepContext context) {
        var id = context.id();
        try {
            for (var cache = builds.caches().of(id);
                    cache.isPresent() && !closed;
                    cache = builds.caches().of(id)) {
                var disk = cache.get().directory().toFile();
                if (disk.getUsableSpace() < Math.min(FREE_BYTES_MIN, disk.getTotalSpace() / FREE_FRACTION_MIN)) {
                    outOfSpace.add(id);
                    context.kill();
                    return;
                }
                Thread.sleep(DISK_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public ContainerEvent ended(StepContext context, ContainerEvent event) throws InterruptedException {
        builds.caches().release(context.id());
        if (!(event instanceof ContainerEvent.Exited exited)) {
            return event;
        }
        context.interruptOnKill();
        return StepContext.onPlatformThread(() -> {
            var outcome = outcome(context.config(), exited);
            if (outcome.reason().isPresent()) {
                results.explain(context.config(), outcome.message());
            }
            return outcome;
        });
    }

    private ContainerEvent.Exited outcome(ContainerConfig config, ContainerEvent.Exited exited)
            throws InterruptedException {
        var id = config.containerId();
        boolean full = outOfSpace.remove(id);
        if (!exited.exit().equals(new ExitStatus.Exited(0))) {
            return full ? failure(id, "The build was killed because the agent's disk is nearly full.") : exited;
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
    public void close() {
        closed = true;
    }
}
