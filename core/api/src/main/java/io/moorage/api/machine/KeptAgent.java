package io.moorage.api.machine;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;

/**
 * An agent that holds data which a framework still needs.
 *
 * @param reason shown to operators, such as "outputs of workflow 'release'"
 */
@Experimental
public record KeptAgent(AgentId agentId, String reason) {}
