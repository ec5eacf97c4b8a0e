package io.moorage.api.machine;

import io.moorage.api.Experimental;

/**
 * How a rented agent leaves the cluster. In each case it ends up marked gone.
 *
 * @since 0.3
 */
@Experimental(since = "0.3")
public enum Retirement {
    /** Drains the agent, unless it is no longer idle or something keeps it. The master checks that and drains in one step. */
    IF_IDLE,
    /** Drains the agent, whatever runs there. */
    DRAIN,
    /** Marks the agent gone at once. Use it only if the machine no longer exists. */
    GONE
}
