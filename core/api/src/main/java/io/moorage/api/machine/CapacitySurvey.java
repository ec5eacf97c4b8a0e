package io.moorage.api.machine;

import io.moorage.api.Experimental;
import io.moorage.api.Resources;
import java.util.List;
import java.util.Map;

/**
 * The work that the current agents cannot serve, and the use of rented agents, at one instant. An agent that is listed as active is
 * counted as supply in the shortages.
 *
 * @param complete false while a new leader waits for agents to reregister, and until a restore is confirmed. Both lists may then be
 *     wrong, so do not act on them
 * @param shortages in the order in which the master would serve them
 * @param agents all rented agents that are not marked gone
 * @param overhead what the workloads of every agent would take of each template, by its ID
 */
@Experimental
public record CapacitySurvey(
        boolean complete, List<Shortage> shortages, List<RentedAgent> agents, Map<String, Resources> overhead) {

    /** The master reports only this many shortages. */
    public static final int SHORTAGES_MAX = 10_000;

    public CapacitySurvey {
        shortages = List.copyOf(shortages);
        agents = List.copyOf(agents);
        overhead = overhead == null ? Map.of() : Map.copyOf(overhead);
    }
}
