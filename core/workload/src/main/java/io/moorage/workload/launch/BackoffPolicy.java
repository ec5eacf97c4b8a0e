package io.moorage.workload.launch;

import io.moorage.api.Experimental;
import java.time.Duration;

/**
 * The parameters of an exponential backoff.
 *
 * @param first the delay after the first failure
 * @param factor the multiplier applied after each further failure, at least 1
 * @param max the maximum delay
 */
@Experimental
public record BackoffPolicy(Duration first, double factor, Duration max) {
    Duration next(Duration delay) {
        return bounded(Math.round(delay.toMillis() * factor));
    }

    Duration begin() {
        return bounded(first.toMillis());
    }

    private Duration bounded(long millis) {
        return Duration.ofMillis(Math.min(millis, max.toMillis()));
    }
}
