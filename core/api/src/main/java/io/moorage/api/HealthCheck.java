package io.moorage.api;

import io.moorage.api.format.TypeName;
import java.time.Duration;

/**
 * A health check that the agent performs on a running task.
 *
 * @param delay the time before the first attempt
 * @param gracePeriod the initial period in which failures are ignored until the first success
 * @param maxConsecutiveFailures the number of consecutive failures after which the agent kills the task; 0 means never
 */
public record HealthCheck(
        Probe probe,
        Duration delay,
        Duration interval,
        Duration timeout,
        Duration gracePeriod,
        int maxConsecutiveFailures) {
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
