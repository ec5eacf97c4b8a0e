package io.moorage.service.engine;

import io.moorage.api.StatusReason;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.offer.OfferRound;
import java.util.Optional;

/**
 * The number of instances that one offer round may launch. The master takes back the offers of a callback that lasts a
 * second, so on a busy machine a round of fixed size could be dropped and repeated without end.
 */
final class RoundLimit {
    private static final int AFTER_DROP = 100;

    private int limit = OfferRound.LAUNCHES_MAX;
    private int launched;

    /** Shrinks the limit after a dropped launch, and lets it grow by half after each full round. */
    void observe(SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Offers) {
            if (!hasRoom()) {
                limit = Math.min(OfferRound.LAUNCHES_MAX, limit + limit / 2);
            }
            launched = 0;
        } else if (event instanceof SchedulerEvent.Update update
                && update.status().reason().equals(Optional.of(StatusReason.INVALID_OFFERS))) {
            limit = AFTER_DROP;
            launched = 0;
        }
    }

    void countLaunch() {
        launched++;
    }

    boolean hasRoom() {
        return launched < limit;
    }
}
