package io.moorage.api;

import io.moorage.api.format.Compatible;
import java.time.Duration;
import java.util.List;

/**
 * A periodic check of a running task. The agent reports the result to the framework without interpreting it.
 *
 * @param delay the time before the first attempt
 * @param reportBodyUntil if not empty, the results of an HTTP check include the body, up to the first response with one of
 *     these statuses. Each new body causes a status update.
 */
public record CheckInfo(
        HealthCheck.Probe probe,
        Duration delay,
        Duration interval,
        Duration timeout,

        @Compatible("An older agent reports only the status.")
        List<Integer> reportBodyUntil) {
    public CheckInfo {
        reportBodyUntil = reportBodyUntil == null ? List.of() : List.copyOf(reportBodyUntil);
    }

    /** Creates a check that reports no body. */
    public CheckInfo(HealthCheck.Probe probe, Duration delay, Duration interval, Duration timeout) {
        this(probe, delay, interval, timeout, List.of());
    }
}
