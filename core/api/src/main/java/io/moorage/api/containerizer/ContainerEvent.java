package io.moorage.api.containerizer;

import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.api.StartReport;
import io.moorage.api.StatusReason;
import java.util.Optional;

/**
 * A container lifecycle event. A container produces either at most one {@link Started} followed by exactly one
 * {@link Exited}, or a single {@link Failed}.
 */
@Stable(since = "0.6")
public sealed interface ContainerEvent {
    ContainerId containerId();

    /**
     * The launch is taking longer than usual, for example to pull an image or wait for a slot.
     *
     * @param message a human-readable description of the current step
     */
    record Progress(ContainerId containerId, String message) implements ContainerEvent {}

    /**
     * The container is running.
     *
     * @param pid the host ID of the container's first process, or 0 if the runtime does not report it
     * @param ip the address at which the container's ports are reachable, or empty for the agent's address
     * @param report since 0.6
     */
    record Started(
            ContainerId containerId,
            long pid,
            String ip,
            @Experimental StartReport report) implements ContainerEvent {
        public Started(ContainerId containerId, long pid, String ip) {
            this(containerId, pid, ip, StartReport.NONE);
        }
    }

    /**
     * The container has terminated.
     *
     * @param message a human-readable description; may be empty
     * @param reason present if isolation caused the termination; the task then fails with this reason and the message
     */
    record Exited(ContainerId containerId, ExitStatus exit, String message, Optional<StatusReason> reason)
            implements ContainerEvent {
        public Exited(ContainerId containerId, ExitStatus exit, String message) {
            this(containerId, exit, message, Optional.empty());
        }
    }

    /** The container never started. {@code sentence} gives the cause and the fix. */
    record Failed(ContainerId containerId, String sentence) implements ContainerEvent {}
}
