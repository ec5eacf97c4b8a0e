package io.moorage.engine.allocation;

import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.state.Holdings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A plan that nobody carries out, for whoever asks why somebody gets what it gets: made by the allocator itself of the very index that its
 * next cycle reads, with what the plan leaves of agents and quotas. Valid until the index changes.
 */
public final class PlanReview {
    private final AllocationIndex index;
    private final Plan plan;
    private final QuotaLedger before;
    private final QuotaLedger after;
    private final HeldOffers held;
    private @Nullable QuotaLedger answered;
    private final Map<Integer, List<Integer>> rowsBySlot = new HashMap<>();

    /** @param index settled */
    public PlanReview(Allocator allocator, AllocationIndex index) {
        this.index = index;
        plan = allocator.plan(index);
        before = new QuotaLedger(index);
        after = new QuotaLedger(index);
        held = index.held().copy();
        for (int row = 0; row < plan.size(); row++) {
            take(after, row);
            held.add(plan.claimant(row), 1);
            rowsBySlot
                    .computeIfAbsent(plan.slot(row), slot -> new ArrayList<>(1))
                    .add(row);
        }
    }

    private void take(QuotaLedger ledger, int row) {
        int leaf = index.claimants().leaf(plan.claimant(row));
        var counted = Holdings.counted(plan.granted(row, index.agents()));
        ledger.take(ledger.of(leaf), index.dimensions().vector(counted), 0);
    }

    /** What it says of a claimant; of one that nobody knows, too. */
    public ClaimantReview of(FrameworkId frameworkId, Role role) {
        return new ClaimantReview(this, index, new Claimant(frameworkId, role));
    }

    /** Of each role in the chain from that one up that has a quota, the nearest first. */
    public List<QuotaStanding> quotas(Role role) {
        var chain = new ArrayList<QuotaStanding>();
        for (int number = index.quotas().size() - 1; number >= 0; number--) {
            if (role.within(index.quotas().role(number))) {
                chain.add(QuotaStanding.of(index, before, number));
            }
        }
        return chain;
    }

    Plan plan() {
        return plan;
    }

    /** What claimants hold unanswered once the plan's offers are made. */
    HeldOffers held() {
        return held;
    }

    QuotaLedger after() {
        return after;
    }

    /** As quotas would stand if all these offers had been declined. Made once. */
    QuotaLedger answered(Iterable<MadeOffer> offers) {
        if (answered == null) {
            answered = new QuotaLedger(index);
            for (var offer : offers) {
                answered.release(index, offer);
            }
            answered.recount(index);
        }
        return answered;
    }

    List<Integer> rows(int slot) {
        return rowsBySlot.getOrDefault(slot, List.of());
    }

    /** What the plan leaves of what is free there. */
    Resources left(int slot) {
        var left = index.agents().free(slot);
        for (int row : rows(slot)) {
            left = left.offerableBeside(plan.granted(row, index.agents()));
        }
        return left;
    }
}
