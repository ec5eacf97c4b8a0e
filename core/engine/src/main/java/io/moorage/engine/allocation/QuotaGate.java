package io.moorage.engine.allocation;

import io.moorage.api.Resources;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.state.ClusterState;
import java.util.stream.IntStream;

/** Applies the allocator's quota rules to offers that are made outside a cycle. These may use withheld resources. */
public final class QuotaGate {
    private final AllocationIndex index;
    private final ClusterState state;
    private final QuotaLedger ledger;
    private Resources ofCluster;

    /** Settles the index. The gate is valid until the next change. */
    public QuotaGate(AllocationIndex index, ClusterState state) {
        this.index = index;
        this.state = state;
        index.settle(state);
        ledger = new QuotaLedger(index);
        ofCluster = index.clusterResources().free(state);
        if (ledger.promises()) {
            addWithheld();
        }
    }

    private void addWithheld() {
        ledger.addFree(index.dimensions().vector(index.agents().freeButWithheld(state)));
        ledger.addFree(index.dimensions().vector(index.clusterResources().free(state)));
    }

    /** Counts an offer as rescinded, which can leave its role short of its guarantee. */
    public void release(MadeOffer offer) {
        ledger.release(index, offer);
        if (!ledger.promises() && ledger.anyOwed()) {
            ledger.recount(index);
            addWithheld();
        }
    }

    /** Returns whether these amounts of cluster resources are neither in use nor offered. */
    public boolean isFree(Resources clusterAmounts) {
        return ofCluster.contains(clusterAmounts);
    }

    /** Charges the plain amounts to the claimant's role, unless that would break a limit or another role's guarantee. */
    public boolean take(Claimant claimant, Resources amounts) {
        int number = ledger.of(index.claimants().leaf(index.claimants().find(claimant.frameworkId(), claimant.role())));
        var vector = index.dimensions().vector(amounts);
        if (IntStream.range(0, vector.length)
                .anyMatch(dimension -> vector[dimension] > ledger.bound(number, dimension))) {
            return false;
        }
        ledger.take(number, vector, 0);
        ofCluster = ofCluster.minusUpTo(amounts);
        return true;
    }
}
