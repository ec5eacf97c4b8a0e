package io.moorage.api;

import io.moorage.api.format.TypeName;
import java.time.Duration;
import java.util.Optional;

/**
 * A health check that the agent performs on a running task.
 *
 * @param delay the time before the first attempt
 * @param gracePeriod the initial period in which failures are ignored until the first success
 * @param maxConsecutiveFailures the number of consecutive failures after which the agent kills the task; 0 means never
 * @param ipv6 whether a probe of a host port connects to {@code ::1} instead of {@code 127.0.0.1}
 * @param ignoreHttp1xx whether an attempt that receives only a status from 100 to 199 counts as neither success nor failure
 * @param quickStart see {@link #withQuickStart}
 * @param startInterval see {@link #withStartInterval}
 */
@Experimental
public record HealthCheck(
        Probe probe,
        Duration delay,
        Duration interval,
        Duration timeout,
        Duration gracePeriod,
        int maxConsecutiveFailures,

        Boolean ipv6,

        Boolean ignoreHttp1xx,

        Boolean quickStart,

        Optional<Duration> startInterval) {
    public HealthCheck {
        // Records of the first release lack these fields.
        ipv6 = Boolean.TRUE.equals(ipv6);
        ignoreHttp1xx = Boolean.TRUE.equals(ignoreHttp1xx);
        quickStart = Boolean.TRUE.equals(quickStart);
        startInterval = startInterval == null ? Optional.empty() : startInterval;
    }

    /** Creates a check that uses IPv4 and counts every attempt. */
    public HealthCheck(
            Probe probe,
            Duration delay,
            Duration interval,
            Duration timeout,
            Duration gracePeriod,
            int maxConsecutiveFailures) {
        this(
                probe,
                delay,
                interval,
                timeout,
                gracePeriod,
                maxConsecutiveFailures,
                false,
                false,
                false,
                Optional.empty());
    }

    /**
     * Returns a copy that probes more often until its first pass. At most one failure per interval counts. A probe of a mapped
     * port passes only if the container listens on it.
     */
    public HealthCheck withQuickStart() {
        return quick(startInterval);
    }

    /**
     * Returns a copy with a quick start in which a TCP or HTTP probe repeats after this pause, for a task that clients
     * wait for. The agent lengthens the pause after 30 seconds, and while many tasks start.
     */
    public HealthCheck withStartInterval(Duration pause) {
        return quick(Optional.of(pause));
    }

    private HealthCheck quick(Optional<Duration> pause) {
        return new HealthCheck(
                probe, delay, interval, timeout, gracePeriod, maxConsecutiveFailures, ipv6, ignoreHttp1xx, true, pause);
    }

    /**
     * The test that a check performs. Ports are host ports, unless the container has its own address and no host port
     * is mapped to the container port.
     */
    public sealed interface Probe {}

    /** An HTTP probe, which succeeds on a status from 200 to 399. */
    @TypeName("Http")
    public record Http(String scheme, int port, String path) implements Probe {}

    /** A TCP probe, which succeeds if a connection opens. */
    @TypeName("Tcp")
    public record Tcp(int port) implements Probe {}

    /** A command probe, which succeeds on exit code 0. */
    @TypeName("Command")
    public record Command(CommandInfo command) implements Probe {}
}
