package io.moorage.api.scheduler;

import io.moorage.api.Stable;
import java.time.Instant;
import java.util.Objects;

/** An {@link IoEvent} with the time and randomness of a {@link Delivery}. */
@Stable
public record IoDelivery(Instant now, long entropy, IoEvent event) {
    /** Passes this event to the scheduler if it has opted in, and returns its calls. For hosts and wrappers. */
    public Batch deliverTo(Scheduler scheduler) {
        return scheduler instanceof IoListener listener
                ? Objects.requireNonNull(listener.onIo(this), "onIo() returned null")
                : Batch.NOTHING;
    }
}
