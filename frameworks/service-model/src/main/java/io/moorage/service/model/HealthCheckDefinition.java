package io.moorage.service.model;

import java.util.Optional;

/**
 * How an app is found to work.
 *
 * @param port a fixed one, which wins over {@code portIndex}
 * @param command only of {@link Protocol#COMMAND}, else empty
 * @param ipProtocol as submitted; a stored definition can have any text
 * @param maxConsecutiveFailures as it was written
 * @param failuresMax the consecutive failures at which an instance is killed, or 0 for never
 * @param quickStart whether the check runs more often until it first passes
 */
public record HealthCheckDefinition(
        Protocol protocol,
        String path,
        Optional<Integer> portIndex,
        Optional<Integer> port,
        String command,
        int gracePeriodSeconds,
        int intervalSeconds,
        int timeoutSeconds,
        int maxConsecutiveFailures,
        int delaySeconds,
        boolean ignoreHttp1xx,
        String ipProtocol,
        int failuresMax,
        boolean quickStart) {
    private static final int SCHEDULER_CHECK_DELAY_SECONDS_MAX = 5;

    /** Returns the seconds before the first check. Marathon's scheduler ignored the configured delay. */
    public int firstDelaySeconds() {
        return protocol.countedByScheduler()
                ? Math.min(intervalSeconds, SCHEDULER_CHECK_DELAY_SECONDS_MAX)
                : delaySeconds;
    }

    /** Returns whether the definition specifies IPv6. */
    public boolean ipv6() {
        return ipProtocol.equalsIgnoreCase("IPv6");
    }

    /** Who asks what. All are run by the agent here; the difference that is left is how failures are counted. */
    public enum Protocol {
        HTTP,
        HTTPS,
        TCP,
        COMMAND,
        MESOS_HTTP,
        MESOS_HTTPS,
        MESOS_TCP;

        public boolean http() {
            return switch (this) {
                case HTTP, HTTPS, MESOS_HTTP, MESOS_HTTPS -> true;
                case TCP, COMMAND, MESOS_TCP -> false;
            };
        }

        public boolean tls() {
            return this == HTTPS || this == MESOS_HTTPS;
        }

        /** Whether Marathon itself asked, and so let one failure more pass. */
        public boolean countedByScheduler() {
            return this == HTTP || this == HTTPS || this == TCP;
        }
    }
}
