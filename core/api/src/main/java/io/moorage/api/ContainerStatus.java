package io.moorage.api;

import io.moorage.api.format.Compatible;
import java.util.Optional;

/**
 * The status of a task's container, as reported by the agent.
 *
 * @param ip the container's address, or the agent's address if the container has none
 * @param pid the ID of the container's first process, or 0 if there is none or the runtime does not report it
 * @param parent the container of the built-in executor, for a member of a task group
 */
public record ContainerStatus(
        ContainerId containerId,
        String ip,
        long pid,
        @Compatible("Only reported to frameworks.") Optional<ContainerId> parent) {
    public ContainerStatus {
        parent = parent == null ? Optional.empty() : parent;
    }

    /** Creates the status of a container without a parent. */
    public ContainerStatus(ContainerId containerId, String ip, long pid) {
        this(containerId, ip, pid, Optional.empty());
    }
}
