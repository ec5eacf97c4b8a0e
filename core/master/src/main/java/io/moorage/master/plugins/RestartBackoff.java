package io.moorage.master.plugins;

import io.moorage.api.retry.BackoffPolicy;
import java.time.Duration;
import java.time.Instant;

/** How long a plugin that was stopped for what it did waits before it is made anew: the first time not at all, then ever longer. */
final class RestartBackoff {
    static final Duration MAX = Duration.ofSeconds(60);
    /** After so long without a stop the next one is a first one. */
    static final Duration FORGIVEN_AFTER = Duration.ofMinutes(5);

    private static final BackoffPolicy BACKOFF = BackoffPolicy.doubling(Duration.ofSeconds(1), MAX);

    private int repeats;
    private Instant lastStop = Instant.MIN;

    /** It was stopped; how long it waits. */
    Duration stopped(Instant now) {
        repeats = lastStop.isBefore(now.minus(FORGIVEN_AFTER)) ? 0 : repeats + 1;
        lastStop = now;
        return repeats == 0 ? Duration.ZERO : BACKOFF.delay(repeats);
    }
}
