package io.moorage.service.traffic;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.framework.model.Timestamps;
import java.time.Instant;
import java.util.Optional;

/**
 * What one proxy has counted for one release since its previous report.
 *
 * @param id the workload's ID in the catalog
 * @param release empty if no instance was chosen, and for other kinds than services
 * @param rejected the requests for which a queue had no instance
 * @param rejectedFor the limit that the last of them reached
 */
public record Sample(
        String id, Optional<Instant> release, Counts counts, int rejected, String rejectedFor, Latency latency) {
    /** A latency counts with at most a day in the sum, which therefore cannot overflow in real use. */
    private static final long MICROS_MAX = 86_400_000_000L;

    /** Reads an entry of a report. Numbers that contradict each other are lowered. */
    public static Sample read(JsonNode json) {
        int requests = count(json.path("requests"), Integer.MAX_VALUE);
        int errors = count(json.path("errors"), requests);
        var latency = new Latency();
        int left = requests;
        for (var bucket : json.path("latencyMicros")) {
            int count = count(bucket.path(1), left);
            if (count > 0) {
                latency.add(bucket.path(0).asLong(), count);
                left -= count;
            }
        }
        long sumMax = Math.min(requests - left, Long.MAX_VALUE / MICROS_MAX) * MICROS_MAX;
        latency.addToSum(Math.clamp(json.path("latencySumMicros").asLong(), 0, sumMax));
        return new Sample(
                json.path("id").asText(),
                Timestamps.parse(json.path("release").asText()),
                new Counts(requests, errors),
                count(json.path("rejected"), Integer.MAX_VALUE),
                json.path("rejectedFor").asText(),
                latency);
    }

    private static int count(JsonNode number, int max) {
        return Math.clamp(number.asLong(), 0, max);
    }
}
