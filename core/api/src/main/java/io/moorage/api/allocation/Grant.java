package io.moorage.api.allocation;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Stable;

/** One row of a plan. It becomes an offer of part of an agent's free resources to a framework in one role. */
@Stable
public record Grant(AgentId agentId, FrameworkId frameworkId, Role role, Resources part) {}
