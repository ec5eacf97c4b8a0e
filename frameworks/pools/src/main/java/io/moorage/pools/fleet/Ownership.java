package io.moorage.pools.fleet;

import io.moorage.api.ClusterId;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.api.machine.RentedAgent;
import java.util.Optional;

/**
 * Decides which machines belong to this cluster: those that it requested, and those whose agent has connected to it. Tags prove
 * nothing, because clusters that began with the same secret or addresses have the same tag. Nor does a record from a backup,
 * because the original cluster may still run.
 */
record Ownership(ClusterId cluster) {
    boolean restored() {
        return ClusterLineage.restoredAt(cluster).isPresent();
    }

    boolean owns(Rental rental) {
        return restored() ? rental.claimedBy().equals(Optional.of(cluster)) : rental.phase() != Rental.Phase.FOUND;
    }

    /** Returns whether the agent has connected to this cluster, and is not only in its backup. */
    boolean hasJoined(RentedAgent agent) {
        return !restored()
                || switch (agent.state()) {
                    case ACTIVE, RETIRING -> true;
                    case DEACTIVATED ->
                        agent.idleSince().isPresent() || !agent.allocated().isEmpty();
                    case DISCONNECTED -> false;
                };
    }

    Rental claim(Rental rental) {
        return restored() ? rental.claimed(cluster) : rental;
    }
}
