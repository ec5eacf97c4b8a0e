package io.moorage.agent.engine;

import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The owner of a container and of the tasks in it. {@link ExecutorLifecycle} drives all executors alike; they differ
 * only in how they talk to their tasks. An instance is a view of the image at the time of its lookup.
 */
sealed interface Executor permits CommandExecutor, DeclaredExecutor {
    ContainerConfig container();

    /** Returns false for a task group's built-in executor, whose tasks run in nested containers. */
    boolean hasProcess();

    /** Returns the active tasks. */
    List<HeldTask> tasks(Turn turn);

    /** Returns the default time between {@link #requestStop} and SIGKILL. */
    Duration gracePeriod(AgentConfig config);

    /** Returns the time of SIGKILL; present once the executor is stopping. */
    Optional<Instant> killDeadline();

    /** Returns the record that sets {@link #killDeadline}. */
    JournalRecord stopping(Instant deadline);

    /**
     * Reports a step of a slow launch.
     *
     * @param repeated whether the launch has continued for a while since the last report
     */
    void progressed(Turn turn, String message, boolean repeated);

    /** Records that the container is running, after its launch or an agent restart. */
    void started(Turn turn, ContainerEvent.Started started);

    /** Asks the executor to exit. */
    void requestStop(Turn turn);

    /** Gives the remaining tasks their terminal status and removes the executor from the image. */
    void terminated(Turn turn, Termination termination);
}
