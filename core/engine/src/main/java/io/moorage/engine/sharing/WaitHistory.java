package io.moorage.engine.sharing;

import io.moorage.api.TaskKey;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What earlier passes have learned about one demand. A pass changes a copy, which its {@link Plan} hands back. */
final class WaitHistory {
    Instant retryAt = Instant.MIN;
    Instant stopsNothingUntil = Instant.MIN;
    Instant searchAt = Instant.MIN;

    /** Whether its last held offers take it above its share. */
    boolean onTurn;

    boolean wasBlocked;

    /** Whether tasks have been stopped for it since it last held nothing. */
    boolean stoppedTasks;

    @Nullable
    Instant fitsSince;

    @Nullable
    Instant atShareSince;

    /** Since when it would not have fitted even if every finite task had ended. */
    @Nullable
    Instant shutOutSince;

    /** Since when it has waited for a new machine although tasks could have been preempted for it. */
    @Nullable
    Instant rentingSince;

    /** Tasks without a time limit that were still running when a hold for this demand expired. Replaced, never changed. */
    Set<TaskKey> outlasted = Set.of();

    WaitHistory copy() {
        var copy = new WaitHistory();
        copy.retryAt = retryAt;
        copy.stopsNothingUntil = stopsNothingUntil;
        copy.searchAt = searchAt;
        copy.onTurn = onTurn;
        copy.wasBlocked = wasBlocked;
        copy.stoppedTasks = stoppedTasks;
        copy.fitsSince = fitsSince;
        copy.atShareSince = atShareSince;
        copy.shutOutSince = shutOutSince;
        copy.rentingSince = rentingSince;
        copy.outlasted = outlasted;
        return copy;
    }

    /** Restarts the delays, because some of the demand's tasks have started. */
    void started() {
        wasBlocked = false;
        fitsSince = null;
        atShareSince = null;
        shutOutSince = null;
        rentingSince = null;
        outlasted = Set.of();
    }

    /** Sets the demand aside, because what was held for it could not be offered. */
    void giveUp(Instant now) {
        retryAt = now.plus(Times.REST_MIN);
        stopsNothingUntil = stoppedTasks ? now.plus(Times.DISTRUSTED) : stopsNothingUntil;
    }
}
