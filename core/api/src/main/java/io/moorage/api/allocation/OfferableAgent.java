package io.moorage.api.allocation;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.Devices;
import io.moorage.api.Experimental;
import io.moorage.api.Resources;
import io.moorage.api.Stable;
import java.util.List;

/**
 * A connected agent that has free resources and is not drained, deactivated or gone.
 *
 * @param info the agent's description, including total resources, attributes and fault domain
 * @param free the resources not held by tasks or outstanding offers; never empty
 * @param barred the claimants excluded from this agent by allocation rules or their own offer constraints
 * @param refused the resources that claimants have declined on this agent
 * @param devices what the agent's tasks leave of its devices
 */
@Stable
public record OfferableAgent(
        AgentId id,
        @Experimental AgentInfo info,
        Resources free,
        @Experimental ClaimantSet barred,
        @Experimental List<RefusedBundle> refused,
        @Experimental Devices devices) {
    public OfferableAgent {
        refused = List.copyOf(refused);
    }

    /** Creates an agent without devices. */
    @Experimental
    public OfferableAgent(AgentId id, AgentInfo info, Resources free, ClaimantSet barred, List<RefusedBundle> refused) {
        this(id, info, free, barred, refused, Devices.NONE);
    }

    /** Returns whether a decline filter of the claimant covers the given resources. */
    public boolean refusedBy(Claimant claimant, Resources part) {
        for (var bundle : refused) {
            if (bundle.refusedBy(claimant, part)) {
                return true;
            }
        }
        return false;
    }
}
