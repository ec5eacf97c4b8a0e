package io.moorage.api.scheduler;

import io.moorage.api.Stable;

/**
 * The recovery outcome of an agent that a previous master admitted.
 *
 * @since 0.1
 */
@Stable(since = "0.5")
public enum AgentFate {
    BACK,
    UNREACHABLE,
    GONE
}
