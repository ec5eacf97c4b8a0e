package io.moorage.agent.daemon;

import java.time.Duration;
import java.util.Optional;

/**
 * Limits on what a running task keeps in its sandbox.
 *
 * @param logBytesMax how much of the newest output of each stream is kept; absent to keep everything
 * @param enforceQuota whether a task that exceeds its {@code disk} resource is killed
 * @param quotaInterval the time between quota checks
 * @param manageDisk whether unused images and caches are removed first, and Docker's files count toward their tasks
 */
public record SandboxLimits(
        Optional<Long> logBytesMax, boolean enforceQuota, Duration quotaInterval, boolean manageDisk) {
    /** Mesos' defaults: no limits. */
    public static final SandboxLimits DEFAULT =
            new SandboxLimits(Optional.empty(), false, Duration.ofSeconds(15), false);

    public SandboxLimits {
        if (!quotaInterval.isPositive()) {
            throw new IllegalArgumentException("The interval between disk quota checks must be positive.");
        }
    }
}
