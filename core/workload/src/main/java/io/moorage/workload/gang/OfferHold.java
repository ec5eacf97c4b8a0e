package io.moorage.workload.gang;

import io.moorage.api.Filters;
import io.moorage.api.Offer;
import io.moorage.api.OfferId;
import io.moorage.api.retry.BackoffPolicy;
import io.moorage.api.scheduler.SchedulerCall.Decline;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The offers that one gang of a role is collecting. Each hold has a random length, so when gangs of two frameworks each
 * have a part of the cluster, one releases its part while the other is still collecting.
 *
 * <p>Such a gang spans only as many agents as are offered at once: at most {@code --offers-max}, and one with the
 * bin-packing allocator.
 */
final class OfferHold {
    private static final BackoffPolicy LENGTH = BackoffPolicy.doubling(Duration.ofSeconds(2), GangPlacer.HOLD_MAX);

    private final List<Offer> offers = new ArrayList<>();
    private Optional<String> holder = Optional.empty();
    private Duration length = Duration.ZERO;
    private Instant until = Instant.MAX;
    private Instant pausedUntil = Instant.MIN;

    boolean active() {
        return holder.isPresent();
    }

    boolean heldBy(String gangId) {
        return holder.equals(Optional.of(gangId));
    }

    boolean paused(Instant now) {
        return now.isBefore(pausedUntil);
    }

    Instant until() {
        return until;
    }

    void begin(Turn turn, String gangId, int earlierHolds) {
        long millisMax = LENGTH.delay(earlierHolds + 1).toMillis();
        length = Duration.ofMillis(millisMax - turn.entropy().below(millisMax / 2));
        until = turn.now().plus(length);
        holder = Optional.of(gangId);
    }

    void add(Offer offer) {
        offers.add(offer);
    }

    void rescind(OfferId id) {
        offers.removeIf(offer -> offer.id().equals(id));
    }

    List<Offer> takeOffers() {
        var taken = List.copyOf(offers);
        offers.clear();
        return taken;
    }

    /** Ends a hold whose time is up, and leaves the resources to others for twice as long. */
    void expire(Turn turn) {
        if (!turn.now().isBefore(until)) {
            pausedUntil = turn.now().plus(length.multipliedBy(2));
            release(turn);
        }
    }

    /** Declines without a filter, because the framework's other work has not seen these offers. */
    void release(Turn turn) {
        if (!offers.isEmpty()) {
            turn.call(new Decline(takeOffers().stream().map(Offer::id).toList(), Filters.NONE));
        }
        holder = Optional.empty();
        until = Instant.MAX;
    }
}
