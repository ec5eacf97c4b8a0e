package io.moorage.api.scheduler;

import io.moorage.api.Experimental;

/**
 * The recovery outcome of an agent that a previous master admitted.
 *
 * @since 0.1
 */
@Experimental(since = "0.1")
public enum AgentFate {
    BACK,
    UNREACHABLE,
    GONE
}
