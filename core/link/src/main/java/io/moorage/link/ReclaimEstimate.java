package io.moorage.link;

import io.moorage.api.Resources;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * An agent's prediction of what its regular tasks will not use. All amounts are plain scalars.
 *
 * @param requested the requests of the regular tasks that the prediction covers
 * @param reclaimed the part of {@code requested} that revocable tasks may use
 * @param offReason why reclaim is off on the agent; empty if it is on
 * @param withheld what is unused, but will be reclaimed only later
 * @param paused whether the agent takes no new revocable tasks, because it has just had to evict one
 */
public record ReclaimEstimate(
        Resources requested, Resources reclaimed, Optional<String> offReason, List<Withheld> withheld, Boolean paused) {

    /** The estimate of an agent that has not sent one since it registered. */
    public static final ReclaimEstimate UNREPORTED = off("the agent has not reported an estimate");

    /** Amounts that the estimator holds back. The cause completes "held back for". */
    public record Withheld(Resources amounts, String cause, Instant until) {}

    public ReclaimEstimate {
        withheld = withheld == null ? List.of() : List.copyOf(withheld);
        paused = Boolean.TRUE.equals(paused);
        Objects.requireNonNull(offReason);
        requested = requested.scalars();
        reclaimed = reclaimed.scalars().intersect(requested);
    }

    public ReclaimEstimate withPaused(boolean other) {
        return new ReclaimEstimate(requested, reclaimed, offReason, withheld, other);
    }

    public static ReclaimEstimate off(String reason) {
        return new ReclaimEstimate(Resources.NONE, Resources.NONE, Optional.of(reason), List.of(), false);
    }

    /** Returns what remains reclaimed after some of the tasks have ended, whose requests are now free instead. */
    public Resources reclaimedFrom(Resources requestedNow) {
        return reclaimed.minusUpTo(requested.minusUpTo(requestedNow));
    }
}
