package io.moorage.plugin.ec2;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Spaces the launches of all pools in each region. EC2 sustains about two per second for a whole account, so this leaves some for
 * other programs. Thread-safe.
 */
final class LaunchPace {
    static final Duration INTERVAL = Duration.ofMillis(650);
    static final int BURST = 4;

    /** The nano time at which each region's launches so far will have been paid for. */
    private final Map<String, Long> paidAt = new HashMap<>();

    /** Reserves one launch, and returns how long to wait before it. */
    synchronized Duration reserve(String region, long nowNanos) {
        long owed = Math.max(0, paidAt.getOrDefault(region, nowNanos) - nowNanos) + INTERVAL.toNanos();
        paidAt.put(region, nowNanos + owed);
        return Duration.ofNanos(Math.max(0, owed - BURST * INTERVAL.toNanos()));
    }
}
