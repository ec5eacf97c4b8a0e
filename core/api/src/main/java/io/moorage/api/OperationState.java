package io.moorage.api;

/** The state of a resource operation. Names match Mesos. */
@Experimental
public enum OperationState {
    /** The operation was applied and is durable. */
    OPERATION_FINISHED,
    /** The operation was invalid and had no effect. */
    OPERATION_ERROR,
    /** The agent was gone, and the operation had no effect. */
    OPERATION_DROPPED,
    /** The operation is unknown and its agent is unreachable. Reported only by reconciliation. */
    OPERATION_UNREACHABLE,
    /** The operation is unknown and its agent was marked gone. Reported only by reconciliation. */
    OPERATION_GONE_BY_OPERATOR,
    /** The operation is unknown and its agent has not reregistered yet. Reported only by reconciliation. */
    OPERATION_RECOVERING,
    /** The operation never existed, or its status was already acknowledged. Reported only by reconciliation. */
    OPERATION_UNKNOWN
}
