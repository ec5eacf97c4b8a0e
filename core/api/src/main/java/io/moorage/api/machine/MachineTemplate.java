package io.moorage.api.machine;

import io.moorage.api.AgentInfo;
import io.moorage.api.Experimental;

/**
 * The agent that a new machine would run.
 *
 * @param id any text that is unique in one survey
 */
@Experimental
public record MachineTemplate(String id, AgentInfo agent) {}
