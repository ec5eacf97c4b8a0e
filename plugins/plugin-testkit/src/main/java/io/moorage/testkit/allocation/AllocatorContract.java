package io.moorage.testkit.allocation;

import io.moorage.api.Stable;
import io.moorage.api.allocation.PlanFault;
import io.moorage.api.allocation.SnapshotAllocator;
import org.junit.jupiter.api.Test;

/**
 * The contract tests that every allocator must pass. Extend this class in the allocator's tests. The seeds are the same
 * on every machine, and a failure reports the rule, the seed and the plan row.
 */
@Stable
public abstract class AllocatorContract {
    private final AllocatorChecks checks = new AllocatorChecks(this::allocator);

    /** Returns a new instance of the allocator under test. */
    protected abstract SnapshotAllocator allocator();

    @Test
    void shouldMakeTheSamePlanOfTheSameSnapshot() {
        checks.samePlan();
    }

    @Test
    void shouldGrantWhatIsFreeAndNoMore() {
        checks.neverFaulty(PlanFault.NOT_FREE, PlanFault.UNKNOWN_AGENT, PlanFault.OTHERS_RESERVATION);
    }

    @Test
    void shouldGrantNothingToWhoRefusesItOrIsBarredOrWantsNothing() {
        checks.neverFaulty(PlanFault.REFUSED, PlanFault.BARRED, PlanFault.NOT_WANTED, PlanFault.UNKNOWN_CLAIMANT);
    }

    @Test
    void shouldExceedNoQuota() {
        checks.neverFaulty(PlanFault.OVER_QUOTA);
    }

    @Test
    void shouldMakeOffersOfTheSizeThatIsWantedAndNotTooMany() {
        checks.neverFaulty(PlanFault.OTHER_SIZE, PlanFault.BELOW_MINIMUM, PlanFault.ENOUGH_OFFERS);
    }

    @Test
    void shouldStarveNobody() {
        checks.nobodyStarves();
    }

    /** Applies only to allocators that implement {@code whyLeft}. */
    @Test
    void shouldOfferSomethingToWhoDoesWhatItSays() {
        checks.reasonsHold();
    }
}
