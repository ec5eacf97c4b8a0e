package io.moorage.api.allocation;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;

/**
 * One row of a plan. It becomes an offer of part of an agent's free resources to a framework in one role.
 *
 * @since 0.1
 */
@Experimental(since = "0.1")
public record Grant(AgentId agentId, FrameworkId frameworkId, Role role, Resources part) {}
