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
        latency.addToSum(Math.max(0, json.path("latencySumMicros").asLong()));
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
