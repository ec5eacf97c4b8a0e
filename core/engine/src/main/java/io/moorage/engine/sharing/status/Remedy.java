package io.moorage.engine.sharing.status;

import io.moorage.api.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The planner's decision for one demand.
 *
 * @param expectedStart the latest start, if every task that it waits for has a time limit
 * @param agents the agents on which resources are held for it
 */
public record Remedy(Kind kind, Optional<Instant> expectedStart, List<AgentId> agents) {
    /** What is being done, or why nothing is. */
    public enum Kind {
        /** The tasks fit free resources. */
        FITS,
        /** Resources are held until running tasks end. */
        HOLDING,
        /** Elastic tasks were asked to make room, or are already stopping. */
        RELEASING,
        /** Tasks are being preempted. */
        PREEMPTING,
        /** No agent, or no set of agents for a gang, could run the tasks even if it were empty. */
        TOO_LARGE,
        /** A quota limit, or another role's guarantee, would be broken even after all finite tasks have ended. */
        OVER_QUOTA,
        /** The tasks in the way are not expected to end, and none of them may be asked to stop or be preempted. */
        BLOCKED,
        /** The role has its fair share while another role waits. */
        AT_FAIR_SHARE,
        /** Elastic tasks within their fair share are in the way, and will be asked to leave after a delay. */
        AWAITING_TURN
    }

    public Remedy {
        agents = List.copyOf(agents);
    }

    public static Remedy of(Kind kind) {
        return new Remedy(kind, Optional.empty(), List.of());
    }
}
