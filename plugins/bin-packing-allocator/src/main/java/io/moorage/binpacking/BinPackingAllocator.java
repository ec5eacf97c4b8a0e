package io.moorage.binpacking;

import io.moorage.api.Resources;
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
 * A best-fit allocator. The claimant furthest below its fair share is offered the in-use agent with the fewest free
 * resources. It is offered an idle agent only if it has declined, or is ineligible for, every agent in use.
 *
 * <p>If the claimant has reported waiting tasks, {@link AgentRanking} chooses the agent for the first of them that fits.
 *
 * <p>Each claimant gets one offer at a time. With several offers, the framework would choose the agent itself. Agents
 * that have run out of CPUs or memory are offered together: hardly any task fits, and declining each in turn would take
 * one cycle per agent.
 */
@Extension
public final class BinPackingAllocator implements SnapshotAllocator {
    private static final int OFFERS_AT_ONCE = 1;

    @Override
    public List<Grant> plan(AllocationSnapshot snapshot) {
        var draft = new PlanDraft(snapshot);
        var shares = new ShareOrder(snapshot);
        var ranking = new AgentRanking(snapshot);
        var agents = new LinkedList<OfferableAgent>();
        snapshot.claimants().stream()
                .filter(Claimant::wants)
                .filter(claimant -> draft.offers(claimant) < OFFERS_AT_ONCE)
                .sorted(Comparator.<Claimant, Boolean>comparing(claimant -> !draft.isOwed(claimant))
                        .thenComparing(shares))
                .forEach(claimant -> {
                    var best = claimant.waiting().stream()
                            .map(shape -> shape.resources().scalars())
                            .distinct()
                            .flatMap(task -> ranking.best(draft, claimant, task, shares).stream())
                            .findFirst();
                    if (best.isPresent()) {
                        draft.grant(best.get(), claimant);
                    } else {
                        if (agents.isEmpty()) {
                            agents.addAll(byFit(snapshot, shares));
                        }
                        offer(draft, agents, claimant);
                    }
                });
        return draft.plan();
    }

    /**
     * Explains the only case in which an eligible claimant is skipped: it has an outstanding offer. Every other
     * claimant gets the best agent for which it is eligible.
     */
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
        record Fit(OfferableAgent agent, boolean idle, double free) {}
        return snapshot.agents().stream()
                .map(agent ->
                        new Fit(agent, agent.free().equals(agent.info().resources()), shares.dominant(agent.free())))
                .sorted(Comparator.comparing(Fit::idle)
                        .thenComparingDouble(Fit::free)
                        .thenComparing(fit -> fit.agent().id().value()))
                .map(Fit::agent)
                .toList();
    }

    private static void offer(PlanDraft draft, List<OfferableAgent> agents, Claimant claimant) {
        boolean onlyFull = false;
        for (var fit = agents.iterator(); fit.hasNext(); ) {
            var agent = fit.next();
            if ((!onlyFull || isFull(agent)) && draft.grant(agent, claimant)) {
                if (draft.left(agent).isEmpty()) {
                    fit.remove();
                }
                if (!isFull(agent)) {
                    return;
                }
                onlyFull = true;
            }
        }
    }

    private static boolean isFull(OfferableAgent agent) {
        var free = agent.free().flattened();
        return free.thousandths(Resources.CPUS) == 0 || free.thousandths(Resources.MEM) == 0;
    }
}
