package io.moorage.engine.preemption;

import io.moorage.api.AgentId;
import io.moorage.api.Devices;
import io.moorage.api.Resources;
import java.util.List;
import java.util.function.Function;

/**
 * An agent on which tasks may be ended.
 *
 * @param free of it already, or soon because tasks are ended anyway; in plain scalars
 * @param devices what is free on its devices once the given candidates have gone
 */
public record AgentRoom(
        AgentId agentId,
        int slot,
        Resources free,
        List<Candidate> candidates,
        Function<List<Candidate>, Devices> devices) {
    public AgentRoom {
        candidates = List.copyOf(candidates);
    }

    /** Creates an agent without devices. */
    AgentRoom(AgentId agentId, int slot, Resources free, List<Candidate> candidates) {
        this(agentId, slot, free, candidates, gone -> Devices.NONE);
    }
}
