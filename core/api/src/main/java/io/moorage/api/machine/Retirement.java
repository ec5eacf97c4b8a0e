package io.moorage.api.machine;

import io.moorage.api.Experimental;

/** How a rented agent leaves the cluster. Unless that is cancelled, it ends up marked gone. */
@Experimental
public enum Retirement {
    /** Drains the agent, unless it is no longer idle or something keeps it. The master checks that and drains in one step. */
    IF_IDLE,
    /** Drains the agent, whatever runs there. */
    DRAIN,
    /** Marks the agent gone at once. Use it only if the machine no longer exists. */
    GONE,
    /** Deactivates the agent, and otherwise acts as {@link #IF_IDLE}. Repeat it after each survey, until the agent is retiring. */
    WHEN_IDLE,
    /** Undoes {@link #WHEN_IDLE} by reactivating the agent, unless a drain has started. */
    CANCEL
}
