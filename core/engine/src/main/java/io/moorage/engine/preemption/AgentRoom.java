package io.moorage.engine.preemption;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import java.util.List;

/**
 * An agent on which tasks may be ended.
 *
 * @param free of it already, or soon because tasks are ended anyway; in plain scalars
 */
public record AgentRoom(AgentId agentId, int slot, Resources free, List<Candidate> candidates) {
    public AgentRoom {
        candidates = List.copyOf(candidates);
    }

    /** The rest, once those are ended and so much of it is used. */
    AgentRoom without(Victims victims, Resources used) {
        var rest = candidates.stream()
                .filter(candidate -> !victims.tasks().contains(candidate))
                .toList();
        return new AgentRoom(agentId, slot, free.plus(victims.frees()).minusUpTo(used), rest);
    }
}
