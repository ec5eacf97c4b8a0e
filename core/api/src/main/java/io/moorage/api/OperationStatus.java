package io.moorage.api;

import java.util.Optional;

/**
 * The status of an operation that has an ID.
 *
 * @param message the reason the operation was not applied, or an empty string
 * @param converted the resulting resources; empty unless the operation finished
 * @param agentId the agent, or empty if the offers were invalid
 * @param uuid present if the status is resent until acknowledged
 */
@Experimental
public record OperationStatus(
        OperationId operationId,
        OperationState state,
        String message,
        Resources converted,
        Optional<AgentId> agentId,
        Optional<StatusUuid> uuid) {
    public OperationStatus {
        // Who knows of no acknowledgement leaves it out, and a codec then gives null.
        uuid = uuid == null ? Optional.empty() : uuid;
    }

    /** Creates a status that is sent once and needs no acknowledgement. */
    public OperationStatus(
            OperationId operationId,
            OperationState state,
            String message,
            Resources converted,
            Optional<AgentId> agentId) {
        this(operationId, state, message, converted, agentId, Optional.empty());
    }

    /** Returns a copy without a UUID, for use in a reconciliation response. */
    public OperationStatus withoutUuid() {
        return new OperationStatus(operationId, state, message, converted, agentId);
    }
}
