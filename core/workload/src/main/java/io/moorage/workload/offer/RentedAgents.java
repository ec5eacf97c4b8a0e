package io.moorage.workload.offer;

import io.moorage.api.Internal;
import java.util.Comparator;
import java.util.List;

/** The order in which rented agents are used, which lets as many of them as possible become idle and be returned. */
@Internal
public final class RentedAgents {
    /** The ID breaks ties, so that successive rounds fill the same idle agent. */
    private static final Comparator<AgentOffer> FULLEST_FIRST = Comparator.comparingDouble(AgentOffer::freeShare)
            .thenComparing(offer -> offer.agentId().value());

    private RentedAgents() {}

    /** Returns the offers of agents that are not rented, in their order. */
    public static List<AgentOffer> owned(List<AgentOffer> offers) {
        return offers.stream().filter(offer -> !offer.rented()).toList();
    }

    /** Returns the offers of rented agents, the fullest first and idle ones last. */
    public static List<AgentOffer> fullestFirst(List<AgentOffer> offers) {
        return offers.stream().filter(AgentOffer::rented).sorted(FULLEST_FIRST).toList();
    }
}
