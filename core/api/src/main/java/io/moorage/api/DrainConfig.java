package io.moorage.api;

import java.time.Duration;
import java.util.Optional;

/**
 * The settings for draining an agent, as in Mesos' {@code DrainConfig}. Draining kills the agent's tasks and prevents
 * new launches.
 *
 * @param maxGracePeriod the upper limit on each task's kill grace period, or empty to use the period that the task
 *     requested
 * @param markGone whether to mark the agent permanently gone once nothing runs on it
 */
@Experimental
public record DrainConfig(Optional<Duration> maxGracePeriod, boolean markGone) {
    /**
     * The task label that makes a draining agent kill the task only after its other tasks have terminated; its value is
     * {@code true}.
     */
    public static final String LAST_LABEL = "moorage.drain.last";

    /** The longest allowed grace period. */
    public static final Duration MAX_GRACE_PERIOD = Duration.ofDays(365);

    public DrainConfig {
        if (maxGracePeriod
                .filter(grace -> grace.isNegative() || grace.compareTo(MAX_GRACE_PERIOD) > 0)
                .isPresent()) {
            throw new IllegalArgumentException("The grace period must be between 0 s and %d days; got %s."
                    .formatted(MAX_GRACE_PERIOD.toDays(), maxGracePeriod.get()));
        }
    }
}
