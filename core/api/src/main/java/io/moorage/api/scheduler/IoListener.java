package io.moorage.api.scheduler;

import io.moorage.api.Stable;

/**
 * A scheduler that opts in to {@link IoEvent}s. Other schedulers never receive them.
 *
 * @since 0.2
 */
@Stable(since = "0.5")
public interface IoListener extends Scheduler {
    /** Handles one event, in sequence with all other events and under the rules of {@link Scheduler#on}. */
    Batch onIo(IoDelivery delivery);
}
