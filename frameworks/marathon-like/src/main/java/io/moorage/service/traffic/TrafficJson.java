package io.moorage.service.traffic;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.framework.model.Timestamps;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Writes the figures of workloads for the period that ends now. */
public record TrafficJson(Traffic traffic, Instant now, long seconds) {
    public static final int SECONDS_MAX = 900;

    private static final int STEP_SECONDS = 10;
    /** The reports of the latest seconds are still on their way, so a line would dip at its end. */
    private static final int LAG_SECONDS = 2;

    private static final List<Integer> PERCENTILES = List.of(50, 95, 99);
    private static final Comparator<ReleaseTraffic> NEWEST_FIRST =
            Comparator.comparing(one -> one.release.orElse(Instant.MIN), Comparator.reverseOrder());

    /** Shortens the period to the time since this scheduler started. */
    public TrafficJson {
        seconds = Math.clamp(now.getEpochSecond() + 1 - traffic.since(now).getEpochSecond(), 1, seconds);
    }

    public boolean hasRequests(String id) {
        return traffic.releases(id).stream().anyMatch(this::hasRequests);
    }

    private boolean hasRequests(ReleaseTraffic release) {
        return release.counts(end() - seconds, end()).requests() > 0;
    }

    /** Adds the sums of a workload, and its releases with requests. */
    public void addFigures(ObjectNode json, String id, Predicate<Instant> current) {
        addSums(json, traffic.releases(id));
        var rows = json.putArray("releases");
        for (var release : releases(id)) {
            var row = rows.addObject();
            release.release.ifPresent(
                    version -> row.put("release", Timestamps.print(version)).put("current", current.test(version)));
            addSums(row, List.of(release));
        }
    }

    private List<ReleaseTraffic> releases(String id) {
        return traffic.releases(id).stream()
                .filter(this::hasRequests)
                .sorted(NEWEST_FIRST)
                .toList();
    }

    private void addSums(ObjectNode json, List<ReleaseTraffic> releases) {
        var counts = Counts.NONE;
        var latency = new Latency();
        for (var release : releases) {
            counts = counts.plus(release.counts(end() - seconds, end()));
            release.addLatency(end() - seconds, end(), latency);
        }
        json.put("requests", counts.requests()).put("errors", counts.errors());
        PERCENTILES.forEach(percent -> latency.percentileMillis(percent)
                .ifPresent(millis -> json.withObjectProperty("latencyMillis").put("p" + percent, millis)));
    }

    /** Adds the epoch seconds at which the steps of {@link #addSeries} begin. */
    public void addTimes(ObjectNode json) {
        steps().forEach(json.put("stepSeconds", STEP_SECONDS).putArray("times")::add);
    }

    /** Adds the figures of each step to the releases that {@link #addFigures} has written. */
    public void addSeries(ObjectNode json, String id) {
        var releases = releases(id);
        for (int i = 0; i < releases.size(); i++) {
            var series = ((ObjectNode) json.path("releases").path(i)).putObject("series");
            addSteps(releases.get(i), series.putArray("requests"), series.putArray("errors"), series.putArray("p95"));
        }
    }

    private void addSteps(ReleaseTraffic release, ArrayNode requests, ArrayNode errors, ArrayNode slow) {
        for (long step : steps()) {
            var counts = release.counts(step, step + STEP_SECONDS);
            requests.add(counts.requests());
            errors.add(counts.errors());
            var latency = new Latency();
            if (counts.requests() > 0) {
                release.addLatency(step, step + STEP_SECONDS, latency);
            }
            latency.percentileMillis(95).ifPresentOrElse(slow::add, slow::addNull);
        }
    }

    private List<Long> steps() {
        return LongStream.iterate(
                        Math.floorDiv(end() - seconds, STEP_SECONDS) * STEP_SECONDS,
                        step -> step + STEP_SECONDS + LAG_SECONDS < end(),
                        step -> step + STEP_SECONDS)
                .boxed()
                .toList();
    }

    private long end() {
        return now.getEpochSecond() + 1;
    }
}
