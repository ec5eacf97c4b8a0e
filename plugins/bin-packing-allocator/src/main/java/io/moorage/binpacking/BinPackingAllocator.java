package io.moorage.binpacking;

import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.allocation.Claimant;
import io.moorage.api.allocation.Grant;
import io.moorage.api.allocation.LeftReason;
import io.moorage.api.allocation.OfferableAgent;
import io.moorage.api.allocation.PlanDraft;
import io.moorage.api.allocation.SnapshotAllocator;
import java.util.Comparator;
import java.util.LinkedList;
import java.util.List;
import java.util.Optional;
import org.pf4j.Extension;

/**
 * Best fit: whoever is furthest behind is offered the agent on which the least is free, of those that are in use, and one that is not
 * in use only where it refuses these or may not have them. It is offered the next when it has answered: with many offers in hand it
 * would choose among agents itself.
 */
@Extension
public final class BinPackingAllocator implements SnapshotAllocator {
    private static final int OFFERS_AT_ONCE = 1;

    @Override
    public List<Grant> plan(AllocationSnapshot snapshot) {
        var draft = new PlanDraft(snapshot);
        var shares = new ShareOrder(snapshot);
        var agents = new LinkedList<>(byFit(snapshot, shares));
        snapshot.claimants().stream()
                .filter(Claimant::wants)
                .filter(claimant -> draft.offers(claimant) < OFFERS_AT_ONCE)
                .sorted(Comparator.<Claimant, Boolean>comparing(claimant -> !draft.isOwed(claimant))
                        .thenComparing(shares))
                .forEach(claimant -> offer(draft, agents, claimant));
        return draft.plan();
    }

    /** Only who has an offer to answer is passed over; whoever else may have something gets the fullest agent that it may have. */
    @Override
    public Optional<LeftReason> whyLeft(AllocationSnapshot snapshot, OfferableAgent agent, Claimant claimant) {
        if (claimant.offersHeld() >= OFFERS_AT_ONCE) {
            return Optional.of(new LeftReason(
                    "agents are filled one at a time, so framework '%s' gets its next offer after it responds to its outstanding offers (%d) in role '%s'"
                            .formatted(
                                    claimant.frameworkId().value(),
                                    claimant.offersHeld(),
                                    claimant.role().value()),
                    true));
        }
        return Optional.empty();
    }

    private static List<OfferableAgent> byFit(AllocationSnapshot snapshot, ShareOrder shares) {
        return snapshot.agents().stream()
                .sorted(Comparator.<OfferableAgent, Boolean>comparing(
                                agent -> agent.free().equals(agent.info().resources()))
                        .thenComparingDouble(agent -> shares.dominant(agent.free()))
                        .thenComparing(agent -> agent.id().value()))
                .toList();
    }

    private static void offer(PlanDraft draft, List<OfferableAgent> agents, Claimant claimant) {
        for (var fit = agents.iterator(); fit.hasNext(); ) {
            var agent = fit.next();
            if (draft.grant(agent, claimant)) {
                if (draft.left(agent).isEmpty()) {
                    fit.remove();
                }
                return;
            }
        }
    }
}
