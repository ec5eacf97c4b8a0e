package io.moorage.agent.daemon.reclaim;

import io.moorage.api.Resources;
import io.moorage.api.reclaim.Eviction;
import io.moorage.api.reclaim.Holdback;
import io.moorage.api.reclaim.HostSample;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;

/** What reclaim needs from the runtimes and plugins. One thread calls it, and all methods may block. */
public interface ReclaimHost {
    /** A container's counters. The times are cumulative, but can fall when a process exits. */
    record Reading(Duration cpuTime, long memBytes, Duration cpuWait, Duration memWait) {}

    /** Returns why reclaim is off, without a final period. The other methods are called only while it is on. */
    Optional<String> offReason();

    /** Begins a measurement by the pid of a container's first process. */
    LongFunction<Optional<Reading>> readings();

    OptionalLong memAvailableBytes();

    /** Returns the estimator's valid result, or empty if it is being loaded or has just failed. */
    Optional<Resources> estimate(HostSample sample);

    /** Returns what the last estimate holds back. */
    List<Holdback> holdbacks();

    /** Returns the controller's valid result, or empty if it is being loaded or has just failed. */
    Optional<List<Eviction>> evictions(HostSample sample, Resources reclaimed);
}
