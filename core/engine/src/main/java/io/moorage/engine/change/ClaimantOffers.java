package io.moorage.engine.change;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import java.util.List;

/**
 * What one cycle offers to one claimant, as columns.
 *
 * @param agents of each offer
 * @param resources of each offer, as long as {@code agents}
 * @param sharers who is offered each of these, too; no framework twice
 */
public record ClaimantOffers(
        Claimant claimant, List<AgentId> agents, List<Resources> resources, List<Claimant> sharers) {
    public ClaimantOffers {
        agents = List.copyOf(agents);
        resources = List.copyOf(resources);
        sharers = sharers == null ? List.of() : List.copyOf(sharers);
        if (agents.size() != resources.size()) {
            throw new IllegalArgumentException("Offers need one resource bundle per agent (agents: %d, bundles: %d)."
                    .formatted(agents.size(), resources.size()));
        }
    }

    /** To nobody else. */
    public ClaimantOffers(Claimant claimant, List<AgentId> agents, List<Resources> resources) {
        this(claimant, agents, resources, List.of());
    }

    /** The same as one of the sharers sees them. */
    public ClaimantOffers seenBy(Claimant sharer) {
        return new ClaimantOffers(sharer, agents, resources);
    }

    public int size() {
        return agents.size();
    }
}
