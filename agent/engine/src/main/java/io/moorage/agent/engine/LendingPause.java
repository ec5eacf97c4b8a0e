package io.moorage.agent.engine;

import io.moorage.api.Resources;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.Eviction;
import io.moorage.api.reclaim.HostSample;
import java.time.Duration;
import java.util.List;

/**
 * The time after an eviction in which an agent takes no new revocable tasks. Without it, the victims restart into the same
 * spike and are evicted again. It lasts until memory use has been settled for {@link #SETTLED}. Not thread-safe.
 */
public final class LendingPause {
    static final Duration SETTLED = Duration.ofSeconds(15);
    /** Counted from the last eviction, so that tasks that keep growing do not block the agent for good. */
    static final Duration PAUSE_MAX = Duration.ofMinutes(5);
    /** The part of the agent's memory by which use must rise to count as growth. */
    private static final double GROWTH_RATIO = 0.02;
    /** The part of the agent's memory that the host must have left if a victim returns. */
    private static final double RESERVE_RATIO = 0.05;

    private boolean active;
    private boolean evictedByKernel;
    private Duration evictedAt = Duration.ZERO;
    private Duration unsettledAt = Duration.ZERO;
    private long regularBytes;
    private long victimBytes;

    /** Notes an eviction that happened since the last sample. */
    public void evictedByKernel() {
        evictedByKernel = true;
    }

    /** Observes a sample and the evictions that it causes, and returns whether lending is paused. */
    public boolean observe(HostSample sample, List<Eviction> evictions) {
        boolean evicts = evictedByKernel || !evictions.isEmpty();
        evictedByKernel = false;
        if (!evicts && !active) {
            return false;
        }
        if (evicts) {
            evictedAt = sample.time();
            victimBytes = sample.revocable().stream()
                    .filter(one -> evictions.stream().map(Eviction::containerId).anyMatch(one.containerId()::equals))
                    .mapToLong(ContainerSample::memBytes)
                    .reduce(active ? victimBytes : 0, Math::max);
        }
        double capacity = sample.capacity().units(Resources.MEM) * (1 << 20);
        long used =
                sample.regular().stream().mapToLong(ContainerSample::memBytes).sum();
        boolean hostIsShort =
                sample.memAvailableBytes().orElse(Long.MAX_VALUE) < victimBytes + capacity * RESERVE_RATIO;
        if (evicts || hostIsShort || used > regularBytes + capacity * GROWTH_RATIO) {
            regularBytes = used;
            unsettledAt = sample.time();
        }
        active = sample.time().minus(unsettledAt).compareTo(SETTLED) < 0
                && sample.time().minus(evictedAt).compareTo(PAUSE_MAX) < 0;
        return active;
    }
}
