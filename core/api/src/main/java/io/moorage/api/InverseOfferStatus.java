package io.moorage.api;

/** A framework's response to the inverse offers for an agent, as in Mesos' {@code InverseOfferStatus.Status}. */
@Experimental
public enum InverseOfferStatus {
    /** The framework has not responded yet. */
    UNKNOWN,
    /** The framework intends to vacate the agent in time. */
    ACCEPT,
    /** The framework intends to stay on the agent. */
    DECLINE
}
