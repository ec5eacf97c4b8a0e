package io.moorage.api.retry;

import io.moorage.api.Experimental;
import java.time.Duration;

/**
 * The delays between the attempts of something that fails. They are whole milliseconds, and the caller keeps the count or the last one.
 *
 * @param first the delay after the first failure
 * @param factor the multiplier applied after each further failure, at least 1
 * @param max the maximum delay
 * @since 0.6
 */
@Experimental
public record BackoffPolicy(Duration first, double factor, Duration max) {
    public static BackoffPolicy doubling(Duration first, Duration max) {
        return new BackoffPolicy(first, 2, max);
    }

    /** Returns the delay after so many failures in a row. Fewer than one count as one. */
    public Duration delay(int failures) {
        return limited(first.toMillis() * Math.pow(factor, Math.max(failures, 1) - 1));
    }

    /** Returns a delay between half of {@link #delay(int)} and all of it, for a random number from 0 to 1. */
    public Duration delay(int failures, double random) {
        return limited(delay(failures).toMillis() * (1 + random) / 2);
    }

    /** Returns the delay that follows the given one. */
    public Duration after(Duration delay) {
        return limited(delay.toMillis() * factor);
    }

    private Duration limited(double millis) {
        return Duration.ofMillis(Math.min(Math.round(millis), max.toMillis()));
    }
}
