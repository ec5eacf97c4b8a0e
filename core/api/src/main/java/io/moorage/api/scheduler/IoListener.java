package io.moorage.api.scheduler;

import io.moorage.api.Stable;

/** A scheduler that opts in to {@link IoEvent}s. Other schedulers never receive them. */
@Stable
public interface IoListener extends Scheduler {
    /** Handles one event, in sequence with all other events and under the rules of {@link Scheduler#on}. */
    Batch onIo(IoDelivery delivery);
}
