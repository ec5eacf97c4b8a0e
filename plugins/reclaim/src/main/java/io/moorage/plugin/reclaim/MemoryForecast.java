package io.moorage.plugin.reclaim;

import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.HostSample;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The memory that an agent will lack if its containers keep growing as they did since an earlier sample. All amounts are in
 * bytes, and a shortage is negative if memory is left over.
 *
 * @param earlier the start of the period over which growth is measured
 */
record MemoryForecast(HostSample sample, Reading earlier) {
    /** Covers a grace period, the exit after it, and the delay until the next sample. */
    private static final Duration GRACEFUL_HORIZON = Duration.ofSeconds(6);
    /** Covers the delay until the next sample, and an exit. */
    private static final Duration IMMEDIATE_HORIZON = Duration.ofSeconds(2);

    private static final double MIB = 1 << 20;
    private static final double RESERVE_SHARE = 0.05;
    private static final double RESERVE_MIN = 64 * MIB;
    private static final double RESERVE_MAX = 2048 * MIB;

    /** Each container's memory at one time. */
    record Reading(Duration time, Map<ContainerId, Long> memBytes) {
        static Reading of(HostSample sample) {
            var memBytes = new HashMap<ContainerId, Long>();
            sample.containers().forEach(container -> memBytes.put(container.containerId(), container.memBytes()));
            return new Reading(sample.time(), memBytes);
        }
    }

    /** Returns what must be freed within a grace period. New regular tasks are expected to use their full request. */
    double shortageSoon(Duration warmUp) {
        double expected = 0;
        for (var container : sample.containers()) {
            if (!container.revocable() && container.age().compareTo(warmUp) < 0) {
                expected += Math.max(0, unused(container) - growth(container, GRACEFUL_HORIZON));
            }
        }
        double growth = growth(GRACEFUL_HORIZON);
        double onHost = sample.memAvailableBytes().isPresent()
                ? reserve() - sample.memAvailableBytes().getAsLong()
                : Double.NEGATIVE_INFINITY;
        return growth + Math.max(aboveCapacity() + expected, onHost);
    }

    /** Returns what must be freed at once. Exceeding the agent's capacity is harmless while the host has memory. */
    double shortageNow() {
        return growth(IMMEDIATE_HORIZON)
                + (sample.memAvailableBytes().isPresent()
                        ? reserve() / 2 - sample.memAvailableBytes().getAsLong()
                        : aboveCapacity());
    }

    /** Returns the part of a container's request that it does not use; negative if it uses more. */
    static double unused(ContainerSample container) {
        return container.requested().units(Resources.MEM) * MIB - container.memBytes();
    }

    private double aboveCapacity() {
        return sample.containers().stream().mapToLong(ContainerSample::memBytes).sum() - capacity();
    }

    private double capacity() {
        return sample.capacity().units(Resources.MEM) * MIB;
    }

    private double reserve() {
        return Math.clamp(capacity() * RESERVE_SHARE, RESERVE_MIN, RESERVE_MAX);
    }

    /** The net rate caps the result, so that many tasks that merely fluctuate do not add up to growth. */
    private double growth(Duration horizon) {
        double net = 0;
        double growing = 0;
        for (var container : sample.containers()) {
            if (!container.terminating()) {
                net += change(container, horizon);
                growing += growth(container, horizon);
            }
        }
        return Math.clamp(net, 0, growing);
    }

    /** A container stops growing at its request, unless it has shown that its limit is higher. */
    private double growth(ContainerSample container, Duration horizon) {
        double growth = Math.max(0, change(container, horizon));
        return unused(container) < 0 ? growth : Math.min(growth, unused(container));
    }

    private double change(ContainerSample container, Duration horizon) {
        long nanos = Math.max(
                sample.interval().toNanos(), sample.time().minus(earlier.time()).toNanos());
        boolean justStarted = container.age().toNanos() <= nanos;
        long before = earlier.memBytes().getOrDefault(container.containerId(), justStarted ? 0 : container.memBytes());
        return (double) (container.memBytes() - before) * horizon.toNanos() / nanos;
    }
}
