package io.moorage.spark;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A missing executor of a revocable application, with the resources that it takes. It repeats the rule of the scheduler library's
 * {@code Evictions}, which needs Java 21 and so cannot be loaded in Spark's JVM.
 *
 * @param evictions those of the executors that it replaces
 * @param lostAt when the last of them was lost
 */
record Replacement(int evictions, Instant lostAt) {
    /** The number of evictions after which regular resources are preferred. */
    private static final int EVICTIONS_MAX = 3;

    private static final Duration RUN_MIN = Duration.ofSeconds(5);
    private static final Duration REGULAR_WAIT_MIN = Duration.ofSeconds(10);
    private static final int DOUBLINGS_MAX = 5;

    /** @param evictedLaunch the launch time of the lost executor, if it was evicted from revocable resources */
    static Replacement of(int earlierEvictions, Optional<Instant> evictedLaunch, Instant now) {
        boolean counts =
                evictedLaunch.filter(at -> !now.isBefore(at.plus(RUN_MIN))).isPresent();
        return new Replacement(earlierEvictions + (counts ? 1 : 0), now);
    }

    /** Returns whether it takes revocable, or else regular, resources now. */
    boolean takes(boolean revocableResources, Instant now) {
        if (evictions < EVICTIONS_MAX) {
            return revocableResources;
        }
        var regularWait = REGULAR_WAIT_MIN.multipliedBy(1L << Math.min(evictions - EVICTIONS_MAX, DOUBLINGS_MAX));
        return !revocableResources || !now.isBefore(lostAt.plus(regularWait));
    }
}
