package io.moorage.api;

import java.time.Duration;
import java.util.Optional;

/**
 * How an agent is drained: its tasks are ended, and no others begin; Mesos' {@code DrainConfig}.
 *
 * @param maxGracePeriod after which tasks are killed that would take longer to end; absent: each has the grace period it asked for
 * @param markGone whether the agent is gone for ever once nothing of it runs
 */
public record DrainConfig(Optional<Duration> maxGracePeriod, boolean markGone) {
    /** Longer is never waited for. */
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
