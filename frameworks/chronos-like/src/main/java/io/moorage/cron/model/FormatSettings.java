package io.moorage.cron.model;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings that only a job in the format {@code moorage: 1} has.
 *
 * @param backoff the time before a retry
 * @param batch present if the batch framework runs the job
 */
public record FormatSettings(
        Map<String, String> labels, Duration backoff, boolean retryTimedOut, Optional<BatchWork> batch) {
    public FormatSettings {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    }
}
