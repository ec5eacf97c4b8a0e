package io.moorage.api.allocation;

import io.moorage.api.Stable;
import java.util.List;
import java.util.Optional;
import org.pf4j.ExtensionPoint;

/**
 * The extension point of an allocator plugin, which decides which frameworks are offered the free resources. It is
 * instantiated with its no-argument constructor each time the plugin zip is loaded.
 *
 * <p>Implementations must be pure: equal snapshots produce equal plans, regardless of earlier calls. They must not keep
 * state, read a clock or use randomness. The snapshot contains the history they need, such as the number of offers made
 * to each claimant.
 *
 * <p>With N claimants, each eligible one must get an offer within 4 * N cycles. The zip's {@code plugin.properties}
 * must contain {@code plugin.kind=allocator}.
 */
@Stable
public interface SnapshotAllocator extends ExtensionPoint {
    /**
     * Returns the offers to make, in decision order. Use {@link PlanDraft} to build a valid plan.
     *
     * <p>The master calls this method on the allocator's own thread, one call at a time, whenever resources become free
     * or are requested. It may compute but must not block, because no offers are made until it returns.
     *
     * <p>The bundled allocator decides instead if the call takes longer than one second, throws, or returns a row that
     * is invalid for the snapshot. After such a failure the next snapshot is delayed, and the delay doubles each time
     * up to one minute.
     *
     * <p>The cluster may change during the call. Grants that are no longer valid are reduced or dropped, and a new
     * snapshot follows.
     */
    List<Grant> plan(AllocationSnapshot snapshot);

    /**
     * Explains why {@link #plan} does not offer the agent's resources to an eligible claimant. {@code moor explain}
     * shows the result next to the master's own findings. The default implementation returns empty.
     *
     * <p>The master calls this method on the allocator's own thread, only on request and for at most 30 pairs at a
     * time, so it may recompute the plan. It must not block. After one second, or if it throws, the master responds
     * without the allocator's reasons.
     *
     * @param snapshot the cluster at the time of the request, with all earlier plans applied
     * @param agent an agent in the snapshot
     * @param claimant a claimant in the snapshot
     */
    default Optional<LeftReason> whyLeft(AllocationSnapshot snapshot, OfferableAgent agent, Claimant claimant) {
        return Optional.empty();
    }
}
