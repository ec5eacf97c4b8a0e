package io.moorage.workload.offer;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import java.util.List;
import java.util.Optional;

/**
 * The requirements of waiting tasks besides their size. The master uses them to find the quota or agent that blocks the
 * tasks, which a scheduler cannot see in its offers.
 *
 * @param constraints the constraints that each agent must meet
 * @param volumeAgents the agents with the persistent volumes to which the tasks must return
 * @param together the resources of one launch, if it includes several tasks or new volumes
 */
@Experimental
public record PlacementNeeds(
        List<AttributeConstraint> constraints, List<AgentId> volumeAgents, Optional<Sizes> together) {
    public static final PlacementNeeds NONE = new PlacementNeeds(List.of(), List.of(), Optional.empty());

    public PlacementNeeds {
        constraints = List.copyOf(constraints);
        volumeAgents = List.copyOf(volumeAgents);
    }
}
