package io.moorage.api;

import java.time.Duration;

/**
 * A periodic check of a running task. The agent reports the result to the framework without interpreting it.
 *
 * @param delay the time before the first attempt
 */
public record CheckInfo(HealthCheck.Probe probe, Duration delay, Duration interval, Duration timeout) {}
