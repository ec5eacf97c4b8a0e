package io.moorage.agent.runtime.isolation;

import java.time.Duration;

/**
 * The counters of a container that reclaim needs. The times are cumulative. Where they are sums over live processes or
 * threads, as in cgroup v1, they fall when one exits, and a wait can grow faster than the clock; clamp their differences.
 *
 * @param memBytes anonymous and shared memory
 * @param cpuWait the time spent runnable without a CPU; zero if unknown
 * @param memWait the time stalled on memory; zero if unknown, as in cgroup v1
 */
public record ContainerReading(Duration cpuTime, long memBytes, Duration cpuWait, Duration memWait) {}
