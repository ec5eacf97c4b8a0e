package io.moorage.engine.explain;

import io.moorage.engine.allocation.QuotaStanding;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The answer to a {@link Question}, as the newest state stood at that time.
 *
 * @param claimantsInAll more than are listed if there are more than {@link Explainer#CLAIMANTS_MAX}
 * @param nobody why there is no claimant; absent if there is one
 */
public record Explanation(
        Instant at, List<ClaimantExplanation> claimants, int claimantsInAll, Optional<NobodyThere> nobody) {
    public Explanation {
        claimants = List.copyOf(claimants);
    }

    Explanation with(List<ClaimantExplanation> others) {
        return new Explanation(at, others, claimantsInAll, nobody);
    }

    /**
     * A role in which no framework is, or a framework that is in none.
     *
     * @param quotas that hold for it, the nearest first
     */
    public record NobodyThere(String sentence, List<QuotaStanding> quotas) {
        public NobodyThere {
            quotas = List.copyOf(quotas);
        }
    }
}
