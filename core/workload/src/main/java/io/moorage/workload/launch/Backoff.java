package io.moorage.workload.launch;

import io.moorage.api.Experimental;
import io.moorage.api.retry.BackoffPolicy;
import io.moorage.workload.clock.ClockCorrection;
import io.moorage.workload.offer.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The launch delay of a failing workload.
 *
 * @param delay the current delay between launches
 * @param notBefore the earliest time of the next launch
 * @param failures the number of failures since the backoff began, at least 1
 */
@Experimental
public record Backoff(Duration delay, Instant notBefore, int failures) {
    /**
     * Returns the backoff that applies after a failure.
     *
     * @param before the previous backoff, or empty if there is none or it has expired
     */
    public static Backoff afterFailure(Optional<Backoff> before, BackoffPolicy policy, Instant now) {
        var delay = before.map(backoff -> policy.after(backoff.delay)).orElseGet(() -> policy.delay(1));
        return new Backoff(delay, now.plus(delay), before.map(Backoff::failures).orElse(0) + 1);
    }

    /**
     * Returns a copy whose delay restarts now. This allows one launch per delay, so a crash loop runs at the same rate
     * regardless of the number of instances.
     */
    public Backoff afterLaunch(Instant now) {
        return new Backoff(delay, now.plus(delay), failures);
    }

    public boolean due(Instant now) {
        return !now.isBefore(notBefore) || startsAfter(now);
    }

    /** Returns whether the delay began in the future, because the clock was set back. Such a backoff is due and expired. */
    public boolean startsAfter(Instant now) {
        return Duration.between(now, notBefore).compareTo(delay.plus(ClockCorrection.TOLERANCE)) > 0;
    }

    /** Returns whether the backoff has expired, so that the next failure counts as the first. */
    public boolean forgotten(BackoffPolicy policy, Instant now) {
        return now.isAfter(notBefore.plus(policy.max())) || startsAfter(now);
    }

    public Verdict decide(Instant now) {
        return due(now)
                ? Verdict.YES
                : new Verdict.Wait("The next attempt is in %.1f s, after %d %s; the delay grows with each failure."
                        .formatted(
                                Duration.between(now, notBefore).toMillis() / 1000.0,
                                failures,
                                failures == 1 ? "failure" : "failures in a row"));
    }
}
