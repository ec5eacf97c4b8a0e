package io.moorage.api.scheduler;

import io.moorage.api.Stable;

/** The recovery outcome of an agent that a previous master admitted. */
@Stable
public enum AgentFate {
    BACK,
    UNREACHABLE,
    GONE
}
