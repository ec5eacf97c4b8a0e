package io.moorage.master.plugins;

import io.moorage.link.ExponentialBackoff;
import java.time.Duration;
import java.time.Instant;

/** How long a plugin that was stopped for what it did waits before it is made anew: the first time not at all, then ever longer. */
final class RestartBackoff {
    static final Duration MAX = Duration.ofSeconds(60);
    /** After so long without a stop the next one is a first one. */
    static final Duration FORGIVEN_AFTER = Duration.ofMinutes(5);

    private static final ExponentialBackoff BACKOFF = new ExponentialBackoff(Duration.ofSeconds(1), MAX);

    private Duration wait = Duration.ZERO;
    private Instant lastStop = Instant.MIN;

    /** It was stopped; how long it waits. */
    Duration stopped(Instant now) {
        if (lastStop.isBefore(now.minus(FORGIVEN_AFTER))) {
            wait = Duration.ZERO;
        } else {
            wait = wait.isZero() ? BACKOFF.first() : BACKOFF.after(wait);
        }
        lastStop = now;
        return wait;
    }
}
