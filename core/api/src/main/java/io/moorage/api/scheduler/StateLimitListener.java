package io.moorage.api.scheduler;

import io.moorage.api.Experimental;
import java.time.Instant;

/**
 * A scheduler that helps to keep the stored state of all plugins within the master's limit. Both methods are called in
 * sequence with all events, under the rules of {@link Scheduler#on}.
 */
@Experimental
public interface StateLimitListener extends Scheduler {
    /**
     * Deletes a bounded part of the stored history. While the state is above 75% of the limit, this is called about once a
     * second and before each request that may change something.
     *
     * @param urgent whether the state is above 95% of the limit
     */
    Batch trimHistory(Instant now, long entropy, boolean urgent);

    /** Returns whether to deliver a request although the state is full, because it reduces or undoes work. Changes nothing. */
    boolean acceptsWhenFull(Request request, Instant now);
}
