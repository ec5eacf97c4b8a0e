package io.moorage.api;

import io.moorage.api.format.Compatible;
import java.util.List;
import java.util.Optional;

/**
 * The status of a task's container, as reported by the agent.
 *
 * @param ip the container's address, or the agent's address if the container has none
 * @param pid the ID of the container's first process, or 0 if there is none or the runtime does not report it
 * @param parent the container of the built-in executor, for a member of a task group
 * @param staleFiles the paths of files, and the {@link SecretReference#label labels} of secrets, that have {@link
 *     ConfigFile.Restart} and have changed since the container started
 * @param restarts present once a sidecar that {@linkplain TaskInfo#restartsAlone restarts alone} has exited
 * @param start only in the update that reports the start, and only if it is not empty; since 0.6
 */
@Experimental
public record ContainerStatus(
        ContainerId containerId,
        String ip,
        long pid,
        Optional<ContainerId> parent,

        List<String> staleFiles,

        Optional<Restarts> restarts,

        @Compatible("Without it, the next task resolves the tag again.")
        Optional<StartReport> start) {
    /**
     * The restarts of a sidecar.
     *
     * @param count how often it has exited, or failed to start again
     * @param waiting whether it is not running now
     * @param cause of the latest exit
     */
    @Experimental
    public record Restarts(int count, boolean waiting, String cause) {}

    public ContainerStatus {
        start = start == null ? Optional.empty() : start;
        restarts = restarts == null ? Optional.empty() : restarts;
        parent = parent == null ? Optional.empty() : parent;
        staleFiles = staleFiles == null ? List.of() : List.copyOf(staleFiles);
    }

    /**
     * Returns a copy with the given report.
     *
     * @since 0.6
     */
    public ContainerStatus withStart(StartReport report) {
        return new ContainerStatus(
                containerId,
                ip,
                pid,
                parent,
                staleFiles,
                restarts,
                Optional.of(report).filter(any -> !report.equals(StartReport.NONE)));
    }

    /** Creates the status of a container without a parent. */
    public ContainerStatus(ContainerId containerId, String ip, long pid) {
        this(containerId, ip, pid, Optional.empty(), List.of(), Optional.empty(), Optional.empty());
    }
}
