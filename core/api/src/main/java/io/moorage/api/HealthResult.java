package io.moorage.api;

import java.time.Instant;
import java.util.Optional;

/**
 * The state of one health check since the agent began to run it. Failures in the grace period do not count.
 *
 * @param alive whether the check is passing; false before its first success
 * @param lastFailureCause empty before the first failure
 */
@Experimental
public record HealthResult(
        boolean alive,
        int consecutiveFailures,
        Optional<Instant> firstSuccess,
        Optional<Instant> lastSuccess,
        Optional<Instant> lastFailure,
        String lastFailureCause) {
    /** Returns a result without a history. */
    public static HealthResult of(boolean alive) {
        return new HealthResult(alive, 0, Optional.empty(), Optional.empty(), Optional.empty(), "");
    }

    public HealthResult afterSuccess(Instant at) {
        return new HealthResult(
                true, 0, Optional.of(firstSuccess.orElse(at)), Optional.of(at), lastFailure, lastFailureCause);
    }

    /** Shortens the cause, because a status update has one for each check. */
    public HealthResult afterFailure(Instant at, String cause) {
        return new HealthResult(
                false, consecutiveFailures + 1, firstSuccess, lastSuccess, Optional.of(at), "%.160s".formatted(cause));
    }
}
