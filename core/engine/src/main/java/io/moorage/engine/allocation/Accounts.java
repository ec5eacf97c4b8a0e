package io.moorage.engine.allocation;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;

/** What agents have and claimants hold, entered wherever it counts: in the shares of claimants and roles, and against quotas. */
final class Accounts {
    private final Dimensions dimensions;
    private final ShareTree shares;
    private final Claimants claimants;
    private final ReservedTable reserved;
    private final RevocableLedger revocable;
    private final Set<String> excluded;
    private long[] total = new long[0];
    private Map<String, Scalar> ofCluster = Map.of();

    /** @param excluded names of resources that count in nobody's share */
    Accounts(
            Dimensions dimensions,
            ShareTree shares,
            Claimants claimants,
            RevocableLedger revocable,
            Set<String> excluded) {
        this.revocable = revocable;
        this.dimensions = dimensions;
        this.shares = shares;
        this.claimants = claimants;
        this.excluded = excluded;
        reserved = new ReservedTable(dimensions);
    }

    /** An agent's amounts join the total, or leave it. */
    void count(Resources resources, int sign) {
        var all = resources.flattened();
        learn(all);
        dimensions.add(all, sign, total, 0);
        shares.total(dimensions.without(excluded, total));
        revocable.shares().total(dimensions.without(excluded, total));
    }

    /** Replaces the totals of the cluster resources. */
    void countCluster(Map<String, Scalar> totals) {
        if (!totals.equals(ofCluster)) {
            count(Resources.of(ofCluster), -1);
            ofCluster = totals;
            count(Resources.of(totals), 1);
        }
    }

    Resources ofCluster() {
        return Resources.of(ofCluster);
    }

    /** Every vector gets a column for each resource that was never seen before. */
    private void learn(Resources resources) {
        if (dimensions.learn(resources)) {
            total = Arrays.copyOf(total, dimensions.count());
            shares.widen();
            revocable.shares().widen();
        }
    }

    /** The claimant holds these of the agent, or with a negative sign does not any more. */
    void hold(int claimant, AgentId agentId, Resources some, int sign) {
        learn(some);
        revocable.hold(claimant, agentId, some, sign);
        claimants.charge(claimant, revocable.regular(agentId, some), sign);
        holdBeside(claimant, agentId, some, sign);
    }

    /** Likewise, of amounts that are entered already: only what counts otherwise than by them. */
    void holdBeside(int claimant, AgentId agentId, Resources some, int sign) {
        if (!some.special().isEmpty()) {
            reserved.holds(claimants.claimant(claimant).role(), revocable.regular(agentId, some), sign);
            share(claimant, agentId, some, sign);
        }
    }

    /** Likewise, of the shared volumes among them alone. */
    void share(int claimant, AgentId agentId, Resources some, int sign) {
        shares.share(claimants.leaf(claimant), agentId, some, sign);
    }

    long[] total() {
        return total;
    }

    Set<String> excluded() {
        return excluded;
    }

    ReservedTable reserved() {
        return reserved;
    }
}
