package io.moorage.agent.engine;

import io.moorage.api.ExecutorInfo;
import java.time.Duration;

/**
 * The deadlines of custom executors.
 *
 * @param registration from the start of the container to the first SUBSCRIBE
 * @param reregistration from a lost connection or an agent restart to the next SUBSCRIBE
 * @param shutdownGracePeriod from SHUTDOWN to SIGKILL, unless the executor specifies its own
 * @param recovery how long an executor should keep trying to reach a stopped agent
 */
public record ExecutorTimeouts(
        Duration registration, Duration reregistration, Duration shutdownGracePeriod, Duration recovery) {
    /** The limit on these timeouts and on every grace period. */
    static final Duration MAX = Duration.ofDays(365);

    public static final ExecutorTimeouts DEFAULT = new ExecutorTimeouts(
            Duration.ofMinutes(1), Duration.ofMinutes(1), Duration.ofSeconds(5), Duration.ofMinutes(15));

    public ExecutorTimeouts {
        check("registration timeout", registration, 1);
        check("reregistration timeout", reregistration, 1);
        check("shutdown grace period", shutdownGracePeriod, 0);
        check("recovery timeout", recovery, 0);
    }

    Duration gracePeriod(ExecutorInfo info) {
        return atMost(info.shutdownGracePeriod().orElse(shutdownGracePeriod), MAX);
    }

    /** Returns the longest pause between an executor's attempts to reconnect, which must fit within its timeout. */
    Duration backoffMax() {
        return atMost(reregistration.dividedBy(2), Duration.ofSeconds(2));
    }

    static Duration atMost(Duration time, Duration max) {
        return time.compareTo(max) > 0 ? max : time;
    }

    private static void check(String name, Duration time, int secondsMin) {
        if (time.toSeconds() < secondsMin || time.compareTo(MAX) > 0) {
            throw new IllegalArgumentException("The executor %s must be between %d s and %d days; got %d s."
                    .formatted(name, secondsMin, MAX.toDays(), time.toSeconds()));
        }
    }
}
