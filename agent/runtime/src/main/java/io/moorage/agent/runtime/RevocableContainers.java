package io.moorage.agent.runtime;

import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.StatusReason;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import java.util.Optional;

/**
 * What both runtimes do alike for containers that hold revocable resources.
 *
 * <p>The priority is chosen at launch, so an executor that started with regular resources keeps its priority when it
 * later gets a revocable task.
 */
public final class RevocableContainers {
    /** The kernel's maximum, which outweighs any amount of memory that another process uses. */
    public static final int OOM_SCORE_ADJ = 1000;

    private static final int SIGKILL = 9;

    private RevocableContainers() {}

    /** Returns whether the container's task or its executor holds any revocable resources. */
    public static boolean includes(ContainerConfig container) {
        var task = container.task();
        return task.resources().anyRevocable()
                || task.executor()
                        .filter(executor -> executor.resources().anyRevocable())
                        .isPresent();
    }

    /** Returns the exit of a container that the kernel killed for another's sake, which counts as an eviction. */
    public static ContainerEvent.Exited evictedByKernel(ContainerId containerId) {
        return new ContainerEvent.Exited(
                containerId,
                new ExitStatus.Signalled(SIGKILL),
                "Evicted by the kernel: the agent ran out of memory.",
                Optional.of(StatusReason.CONTAINER_PREEMPTED));
    }
}
