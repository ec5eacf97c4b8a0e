package io.moorage.workload;

import io.moorage.api.Experimental;
import io.moorage.api.scheduler.SchedulerCall.SetTimer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A single timer for all of a scheduler's deadlines. It tracks the earliest and is reset only for an earlier one. */
@Experimental
public final class WakeTimer {
    public static final String NAME = "wake";

    private Instant timerAt = Instant.MAX;

    /** Records that the timer fired. If nothing was due yet, it is set again at the end of the turn. */
    public void fired() {
        timerAt = Instant.MAX;
    }

    /**
     * Ensures that the timer is set for the given time or earlier.
     *
     * @param at the next deadline, or {@link Instant#MAX} for none
     */
    public void wakeAt(Turn turn, Instant at) {
        // One that fires too early does no harm, so a later time costs no call.
        if (at.isBefore(timerAt)) {
            timerAt = at;
            turn.call(new SetTimer(NAME, at));
        }
    }

    /** Ensures that the timer is set for the earliest of the deadlines that are present. */
    public void wakeAtEarliest(Turn turn, List<Optional<Instant>> deadlines) {
        var earliest = Instant.MAX;
        for (var deadline : deadlines) {
            if (deadline.isPresent() && deadline.get().isBefore(earliest)) {
                earliest = deadline.get();
            }
        }
        wakeAt(turn, earliest);
    }
}
