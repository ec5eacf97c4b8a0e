package io.moorage.api.isolation;

import io.moorage.api.ContainerId;
import io.moorage.api.Experimental;
import io.moorage.api.containerizer.ContainerConfig;
import java.util.List;
import java.util.Optional;
import org.pf4j.ExtensionPoint;

/**
 * An extension that restricts one aspect of a container's processes, such as memory, ports, user or namespace.
 *
 * <p>For each container, the agent calls {@link #prepare}, {@link #isolate}, {@link #destroy}, {@link #limitation} and
 * {@link #cleanup} in that order. Any call may be repeated, and after an agent restart the sequence may resume at any
 * point. Calls for an unknown container must do nothing. Calls for different containers run concurrently.
 *
 * <p>Each method runs on a thread intended for blocking work and may block for up to one second, although this delays
 * other launches and terminations. Exceptions are logged. An exception from {@link #prepare} also fails the container;
 * after any other, the container continues as if the method had done nothing.
 *
 * @since 0.1
 */
@Experimental(since = "0.1")
public interface Isolator extends ExtensionPoint {
    /** Returns the name that operators see and configure, such as {@code cgroup} or {@code ports}. */
    String name();

    /**
     * Kills and cleans up anything that the agent's previous run left for containers not in {@code known}. Called once
     * at agent startup, before any other method.
     */
    default void recover(List<ContainerConfig> known) {}

    /**
     * Returns the settings required to start the container. Called once per launch, before the first process starts.
     *
     * @param limits the limits derived from the container's resources and tightened by earlier isolators
     */
    Preparation prepare(ContainerConfig config, Limits limits);

    /**
     * Isolates the container's first process. Called once per launch, shortly after the process starts; it may already
     * have forked or exited.
     */
    default void isolate(ContainerId containerId, long pid) {}

    /** Raises the limits of a running executor's container. May block briefly; an exception is logged. */
    default void grow(ContainerId containerId, Limits limits) {}

    /**
     * Returns the pids of all live processes of the container, or no value if this isolator does not track them. Called
     * repeatedly during the kill grace period.
     */
    default Optional<List<Long>> processes(ContainerId containerId) {
        return Optional.empty();
    }

    /**
     * Kills the container's remaining processes. Called when the first process has exited or the container must
     * terminate immediately.
     *
     * @return true if it is certain that no process remains, in which case the agent skips its own search
     */
    default boolean destroy(ContainerId containerId) {
        return false;
    }

    /**
     * Returns the limit violation that terminated the container, if any. Called once or twice, after termination and
     * before {@link #cleanup}.
     */
    default Optional<Limitation> limitation(ContainerId containerId) {
        return Optional.empty();
    }

    /** Releases everything created for the container. Called after its termination has been recorded. */
    default void cleanup(ContainerId containerId) {}

    /** Closes the isolator when the agent stops. Containers keep running and are later passed to {@link #recover}. */
    default void close() {}
}
