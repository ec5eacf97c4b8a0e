package io.moorage.agent.daemon;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * How long sandboxes are kept after their tasks, by Mesos' rule: the fuller the disk, the shorter.
 *
 * @param delay on an empty disk
 * @param diskHeadroom the part of the disk, from 0 to 1, that is to stay free: once less is, no sandbox is kept
 * @param every how often it is looked
 * @param limits what a sandbox may hold while its task runs
 */
public record SandboxRetention(Duration delay, double diskHeadroom, Duration every, SandboxLimits limits) {
    /** Mesos' own: a week, a tenth of the disk, a minute. */
    public static final SandboxRetention DEFAULT = new SandboxRetention(Duration.ofDays(7), 0.1, Duration.ofMinutes(1));

    private static final int PAUSE_PER_CHECK = 100;
    private static final int INTERVALS_PER_PAUSE_MAX = 10;
    private static final int CHECKS_PER_AGE_MIN = 100;

    public SandboxRetention {
        if (delay.isNegative() || !(diskHeadroom >= 0 && diskHeadroom <= 1) || !every.isPositive()) {
            throw new IllegalArgumentException(
                    "Invalid sandbox retention settings (delay %s, disk headroom %s, check interval %s): headroom must be between 0 and 1, and durations must be positive."
                            .formatted(delay, diskHeadroom, every));
        }
    }

    public SandboxRetention(Duration delay, double diskHeadroom, Duration every) {
        this(delay, diskHeadroom, every, SandboxLimits.DEFAULT);
    }

    /** @param diskUsage the part of the disk that is used, from 0 to 1 */
    Duration allowed(double diskUsage) {
        double part = Math.max(0, 1 - diskHeadroom - diskUsage);
        return Duration.ofMillis((long) (delay.toMillis() * part));
    }

    /**
     * Returns the pause after a check that took {@code length}. Slow checks run less often to save CPU time. The pause is
     * limited because the disk may fill meanwhile, and because a longer one leaves more to delete, which slows the next check.
     *
     * @param allowed the age up to which that check kept sandboxes
     */
    Duration pauseAfter(Duration length, Duration allowed) {
        var rest = Collections.min(List.of(
                length.multipliedBy(PAUSE_PER_CHECK),
                every.multipliedBy(INTERVALS_PER_PAUSE_MAX),
                allowed.dividedBy(CHECKS_PER_AGE_MIN)));
        return Collections.max(List.of(every, rest));
    }
}
