package io.moorage.api.isolation;

import io.moorage.api.ContainerId;
import io.moorage.api.Stable;
import io.moorage.api.containerizer.ContainerConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pf4j.ExtensionPoint;

/**
 * An extension that restricts one aspect of a container's processes, such as memory, ports, user or namespace.
 *
 * <p>For each container, the agent calls {@link #prepare}, {@link #isolate}, {@link #destroy}, {@link #limitation} and
 * {@link #cleanup} in that order. Any call may be repeated, and after an agent restart the sequence may resume at any
 * point. Calls for an unknown container must do nothing. Calls for different containers run concurrently.
 *
 * <p>One instance serves both runtimes; see {@link ContainerConfig#hasImage}. {@link AgentExtension} describes threads and
 * timeouts. An exception from {@link #prepare}, {@link #isolate} or {@link #watch} fails the task, and one from
 * {@link #recover} fails the plugin. Other exceptions are logged.
 *
 * <p>Resource types prepare a launch first, then isolators in the order of their names. {@code isolate} and
 * {@code watch} are called only for containers that this isolator prepared, so installing it kills no running task.
 *
 * <p>A task that an extension fails has the reason {@code CONTAINER_LAUNCH_FAILED} before its start, and
 * {@code CONTAINER_LIMITATION} afterwards.
 */
@Stable
public interface Isolator extends AgentExtension, ExtensionPoint {
    /** Returns the name that operators see and configure, such as {@code cgroup} or {@code ports}. */
    @Override
    String name();

    /**
     * Kills and cleans up anything that the agent's previous run left for containers not in {@code known}. Called once
     * after {@link #open}, before any call for a container. {@code known} may include containers that started before the
     * plugin was installed.
     */
    default void recover(List<ContainerConfig> known) {}

    /** Returns the settings required to start the container. Called once per launch, before the first process starts. */
    default Preparation prepare(Launch launch) {
        return launch.unchanged();
    }

    /**
     * Returns whether this isolator's exec prefix gives up privileges that other prefixes need. Such an isolator is
     * prepared after the other plugins, so it sees their mounts, and its exec prefix runs after theirs. Called once.
     */
    default boolean dropsPrivileges() {
        return false;
    }

    /**
     * Returns whether this isolator's variables replace the task's even if it adds nothing else to a launch. Otherwise
     * such variables are defaults. Those of a resource type always replace the task's. Called once.
     */
    default boolean enforcesVariables() {
        return false;
    }

    /**
     * Returns statistics of a running container, shown as {@code ISOLATOR/KEY}. Called about once a second.
     *
     * <p>They appear in the agent's {@code /monitor/statistics}.
     */
    default Map<String, Number> usage(ContainerId containerId) {
        return Map.of();
    }

    /**
     * Returns the limit that a running container violates, if any. The agent then kills the container and reports the
     * limitation. Called about once a second.
     */
    default Optional<Limitation> watch(ContainerId containerId) {
        return Optional.empty();
    }

    /**
     * Isolates the container's first process. Called shortly after the process starts, and again after an agent
     * restart. The process may already have forked or exited.
     */
    default void isolate(ContainerId containerId, long pid) {}

    /** Raises the limits of a running executor's container. May block briefly; an exception is logged. */
    default void grow(ContainerId containerId, Limits limits) {}

    /**
     * Returns the pids of all live processes of the container, or no value if this isolator does not track them. Called
     * repeatedly during the kill grace period, and only for built-in isolators.
     */
    default Optional<List<Long>> processes(ContainerId containerId) {
        return Optional.empty();
    }

    /**
     * Kills the container's remaining processes. Called when the first process has exited or the container must
     * terminate immediately.
     *
     * @return true if it is certain that no process remains, in which case the agent may skip its own search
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

    /** Releases everything created for the container. Called after it has terminated or failed to start. */
    default void cleanup(ContainerId containerId) {}

    /** Closes the isolator when the agent stops. Containers keep running and are later passed to {@link #recover}. */
    @Override
    default void close() {}
}
