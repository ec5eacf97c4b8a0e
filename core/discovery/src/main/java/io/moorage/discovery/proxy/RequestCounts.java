package io.moorage.discovery.proxy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.TreeMap;

/** The outcomes of a service's requests since the last report. Not thread-safe. */
final class RequestCounts {
    /** A latency keeps this many binary digits, so its bucket is at most an eighth too high. */
    private static final int SIGNIFICANT_BITS = 4;

    private final Map<Long, Integer> latencyMicros = new TreeMap<>();
    private int requests;
    private int errors;
    private int rejected;
    private String rejectedFor = "";

    void responded(int status, long nanos) {
        requests++;
        errors += status >= 500 ? 1 : 0;
        long micros = nanos / 1000;
        int dropped = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(micros) - SIGNIFICANT_BITS);
        latencyMicros.merge(((micros >> dropped) + 1) << dropped, 1, Integer::sum);
    }

    void rejected(String cause) {
        requests++;
        errors++;
        rejected++;
        rejectedFor = cause;
    }

    /** Counts a request whose client left before the response. */
    void abandoned() {
        requests++;
    }

    boolean isEmpty() {
        return requests == 0;
    }

    /** Returns the counts and resets them. */
    ObjectNode take() {
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("requests", requests)
                .put("errors", errors)
                .put("rejected", rejected)
                .put("rejectedFor", rejectedFor);
        var buckets = json.putArray("latencyMicros");
        latencyMicros.forEach((bound, count) -> buckets.addArray().add(bound).add(count));
        latencyMicros.clear();
        requests = 0;
        errors = 0;
        rejected = 0;
        return json;
    }

    /** Adds counts that were taken. */
    void restore(ObjectNode json) {
        requests += json.path("requests").asInt();
        errors += json.path("errors").asInt();
        rejected += json.path("rejected").asInt();
        json.path("latencyMicros")
                .forEach(bucket -> latencyMicros.merge(
                        bucket.path(0).asLong(), bucket.path(1).asInt(), Integer::sum));
    }
}
