package io.moorage.engine.allocation;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.state.Holdings;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The room for revocable work under each role's limit, during one cycle. Regular holdings reduce that room, but
 * revocable holdings do not reduce the room for regular work: they are evicted instead.
 */
final class RevocableLimits {
    private final AllocationIndex index;
    private final RoleQuotas quotas;
    private final Dimensions dimensions;
    private final int[] quotaOfLeaf;

    /** Thousandths by quota and dimension. */
    private final long[][] consumed;

    RevocableLimits(AllocationIndex index) {
        this.index = index;
        quotas = index.quotas();
        dimensions = index.dimensions();
        quotaOfLeaf = quotas.numbers(index.shares());
        consumed = new long[quotas.size()][dimensions.count()];
        if (quotas.isEmpty()) {
            return;
        }
        var ledger = new QuotaLedger(index);
        for (int quota = 0; quota < consumed.length; quota++) {
            int number = quota;
            Arrays.setAll(consumed[quota], dimension -> ledger.consumed(number, dimension));
        }
        for (int claimant : index.revocable().wanted().keySet()) {
            if (index.revocable().takesIdle(claimant)) {
                add(claimant, index.revocable().held(claimant), 1);
            }
        }
    }

    /** Counts an offer to the claimant, or with a negative sign stops counting it. */
    void count(int claimant, Resources offered, int sign) {
        if (quotaOf(claimant) != RoleQuotas.NONE) {
            var revocable = index.revocable().takesIdle(claimant) ? offered.revocable() : Resources.NONE;
            add(claimant, dimensions.vector(Holdings.counted(offered).plus(revocable)), sign);
        }
    }

    /** Stops counting outstanding offers, and returns this object. */
    RevocableLimits without(List<MadeOffer> offers) {
        offers.forEach(
                offer -> count(index.claimants().find(offer.frameworkId(), offer.role()), offer.resources(), -1));
        return this;
    }

    /**
     * Returns the amounts cut to the limits of the claimant's role and its ancestors.
     *
     * @param alternative the regular resources in the same offer, which the claimant may use instead
     */
    Resources cut(int claimant, Resources amounts, Resources alternative) {
        if (quotaOf(claimant) == RoleQuotas.NONE || !index.revocable().takesIdle(claimant)) {
            return amounts;
        }
        var bounds = dimensions.vector(amounts);
        var own = dimensions.vector(Holdings.counted(alternative));
        for (int quota = quotaOf(claimant); quota != RoleQuotas.NONE; quota = quotas.above(quota)) {
            for (int dimension = 0; dimension < bounds.length; dimension++) {
                long room = limit(quota, dimension) - (consumed[quota][dimension] - own[dimension]);
                bounds[dimension] = Math.clamp(room, 0, bounds[dimension]);
            }
        }
        return QuotaCut.of(amounts, dimensions, bounds);
    }

    /** Returns by how much each role exceeds its limit, for the roles that do. */
    SortedMap<Role, Resources> excess() {
        var excess = new TreeMap<Role, Resources>(Role.BY_TREE);
        for (int quota = 0; quota < consumed.length; quota++) {
            for (int dimension = 0; dimension < dimensions.count(); dimension++) {
                long over = consumed[quota][dimension] - limit(quota, dimension);
                if (over > 0) {
                    var amount = Resources.NONE.with(dimensions.name(dimension), new Value.Scalar(over));
                    excess.merge(quotas.role(quota), amount, Resources::plus);
                }
            }
        }
        return excess;
    }

    private long limit(int quota, int dimension) {
        return quotas.quota(quota).limit(dimensions.name(dimension));
    }

    private int quotaOf(int claimant) {
        return quotas.isEmpty()
                ? RoleQuotas.NONE
                : quotaOfLeaf[index.claimants().leaf(claimant)];
    }

    private void add(int claimant, long[] amounts, int sign) {
        for (int quota = quotaOf(claimant); quota != RoleQuotas.NONE; quota = quotas.above(quota)) {
            for (int dimension = 0; dimension < amounts.length; dimension++) {
                consumed[quota][dimension] += sign * amounts[dimension];
            }
        }
    }
}
