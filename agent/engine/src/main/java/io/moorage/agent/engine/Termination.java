package io.moorage.agent.engine;

import io.moorage.api.ExitStatus;
import io.moorage.api.StatusReason;
import java.util.Optional;

/**
 * How a container terminated.
 *
 * @param message the runtime's description; may be empty
 * @param started false if the launch failed
 * @param violation present if the agent destroyed the container
 */
record Termination(ExitStatus exit, String message, boolean started, Optional<Violation> violation) {
    /** Why the agent destroys a container. Its tasks get this reason and message. */
    record Violation(StatusReason reason, String message) {}
}
