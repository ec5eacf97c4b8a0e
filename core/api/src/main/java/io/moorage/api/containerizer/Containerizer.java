package io.moorage.api.containerizer;

import io.moorage.api.ContainerId;
import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.pf4j.ExtensionPoint;

/**
 * A runtime that launches, monitors and kills containers. A container may be a plain process, a Docker container or
 * anything else that runs a task.
 *
 * <p>Methods are called one at a time and must be idempotent for each container ID. They must return promptly, continue
 * their work in the background and report the outcome as an event. An exception is treated as
 * {@link ContainerEvent.Failed} for the container.
 *
 * <p>A plugin's runtime has the annotation {@code @Extension} and a public constructor without arguments. It gets only the tasks
 * that name it and need nothing beyond its {@link #features}. Each call is interrupted after 30 seconds.
 */
@Stable(since = "0.6")
public interface Containerizer extends ExtensionPoint, AutoCloseable {
    /** Returns the name that operators see and configure, such as {@code process} or {@code docker}. */
    String name();

    /** Returns whether the task is this runtime's. */
    default boolean accepts(ContainerConfig config) {
        return RuntimeFeatures.runtimeOf(config.task()).equals(name());
    }

    /** Initializes a plugin's runtime. Called once, first, while a previous version may still run. An exception fails the plugin. */
    default void open(RuntimeContext context) {}

    /** Returns what a plugin's runtime supports and enforces; see {@link RuntimeFeatures}. Called once, after {@link #open}. */
    @Experimental
    default Set<String> features() {
        return Set.of(RuntimeFeatures.HOST_COMMAND);
    }

    /** Returns why a plugin's runtime cannot start tasks now. Called every few seconds from any thread, and may block. */
    default Optional<String> problem() {
        return Optional.empty();
    }

    /**
     * Starts the runtime and adopts the containers from the agent's previous run. Called once.
     *
     * <p>Each known container must produce exactly one of {@link ContainerEvent.Started} (still running, with the same
     * pid), {@link ContainerEvent.Exited} or {@link ContainerEvent.Failed} (never started). Running containers that are
     * not known must be destroyed.
     *
     * @param known the containers that the agent's journal records as launched and not terminated
     */
    void recover(List<ContainerConfig> known, ContainerListener listener);

    /**
     * Launches a container and reports {@link ContainerEvent.Started} or {@link ContainerEvent.Failed}. The runtime appends
     * the output to the files {@code stdout} and {@code stderr} in the sandbox.
     *
     * <p>A plugin's runtime gets a prepared configuration. The sandbox exists, and belongs at the path in the variable {@code
     * MESOS_SANDBOX}. The environment is complete and includes secrets. The task's limits, volumes and parameters include those of
     * isolators, and its volumes have absolute paths on both sides. The other methods get the configuration without these additions.
     */
    void launch(ContainerConfig config);

    /**
     * Sets the limits of a running executor's container to the resources in {@code config}. Memory and disk never
     * decrease; CPUs may. Must not block.
     *
     * @param done to be run once, on any thread, also after a failure; the executor receives its next task only then
     */
    default void grow(ContainerConfig config, Runnable done) {
        done.run();
    }

    /** Sends a signal to all processes of the container. Signalling a terminated container is not an error. */
    void signal(ContainerId containerId, int signal);

    /**
     * Removes a container and everything it left except the sandbox. Called after the agent has recorded the
     * termination in its journal.
     */
    void remove(ContainerId containerId);

    /** Stops monitoring. Containers keep running. */
    @Override
    void close();

    /**
     * Starts a command in a running container, with no more access than the container's own processes. Unlike the other
     * methods, this one may block and is called from any thread, and an exception does not fail the container.
     *
     * @param pid as reported in {@link ContainerEvent.Started}
     * @throws IOException with the cause if the command cannot be started
     */
    @Experimental
    default ExecProcess exec(ContainerConfig container, long pid, ExecRequest request) throws IOException {
        throw new IOException("runtime '%s' cannot run commands in its containers".formatted(name()));
    }

    /**
     * Signals the main process of a running container, without starting to stop the container. For a shell command that
     * is the program that the shell runs, unless the command traps the signal. Like {@link #exec}, this method may block
     * and is called from any thread, and an exception does not fail the container.
     *
     * @param pid as reported in {@link ContainerEvent.Started}
     * @throws IOException with the cause if the signal cannot be sent
     */
    default void signalMain(ContainerConfig container, long pid, int signal) throws IOException {
        throw new IOException("runtime '%s' cannot signal a main process".formatted(name()));
    }
}
