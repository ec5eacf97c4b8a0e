package io.moorage.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A periodic check of a running task. The agent reports the result to the framework without interpreting it.
 *
 * @param delay the time before the first attempt
 * @param reportBodyUntil if not empty, the results of an HTTP check include the body, up to the first response with one of
 *     these statuses. Each new body causes a status update.
 * @param quickStart see {@link #withQuickStart}
 * @param failureThreshold see {@link #withFailureThreshold}
 * @param startInterval see {@link #withStartInterval}
 */
@Experimental
public record CheckInfo(
        HealthCheck.Probe probe,
        Duration delay,
        Duration interval,
        Duration timeout,

        List<Integer> reportBodyUntil,

        Boolean quickStart,

        Optional<FailureThreshold> failureThreshold,

        Optional<Duration> startInterval) {
    /**
     * The number of failures in a row that is reported after a pass.
     *
     * @param passingStatuses the HTTP statuses that pass; empty for 200 to 399
     */
    @Experimental
    public record FailureThreshold(int failures, List<Integer> passingStatuses) {
        public FailureThreshold {
            passingStatuses = List.copyOf(passingStatuses);
        }
    }

    public CheckInfo {
        quickStart = Boolean.TRUE.equals(quickStart);
        startInterval = startInterval == null ? Optional.empty() : startInterval;
        failureThreshold = failureThreshold == null ? Optional.empty() : failureThreshold;
        reportBodyUntil = reportBodyUntil == null ? List.of() : List.copyOf(reportBodyUntil);
    }

    /** Creates a check that reports no body. */
    public CheckInfo(HealthCheck.Probe probe, Duration delay, Duration interval, Duration timeout) {
        this(probe, delay, interval, timeout, List.of(), false, Optional.empty(), Optional.empty());
    }

    /**
     * Returns a copy that probes more often until its first pass. At most one failure per interval is reported. A probe of a
     * mapped port passes only if the container listens on it.
     */
    public CheckInfo withQuickStart() {
        return new CheckInfo(probe, delay, interval, timeout, reportBodyUntil, true, failureThreshold, startInterval);
    }

    /** Returns a copy with a quick start and the pause of {@link HealthCheck#withStartInterval}. */
    public CheckInfo withStartInterval(Duration pause) {
        return new CheckInfo(
                probe, delay, interval, timeout, reportBodyUntil, true, failureThreshold, Optional.of(pause));
    }

    /**
     * Returns a copy that, after a pass, reports a failing result only after this many failures in a row.
     *
     * @param passingStatuses the HTTP statuses that pass; empty for 200 to 399
     */
    public CheckInfo withFailureThreshold(int failures, List<Integer> passingStatuses) {
        if (failures < 1) {
            throw new IllegalArgumentException(
                    "A failure threshold must be at least 1, but is %d.".formatted(failures));
        }
        return new CheckInfo(
                probe,
                delay,
                interval,
                timeout,
                reportBodyUntil,
                quickStart,
                Optional.of(new FailureThreshold(failures, passingStatuses)),
                startInterval);
    }
}
