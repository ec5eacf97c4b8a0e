package io.moorage.service.autoscale;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.service.engine.stored.AppHistory;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.offer.Sizes;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The totals of one service since it began to follow requests, which are stored, and its recent latency, which is not. */
final class RequestStats {
    /** The fields of a proxy's report that count events since its previous one. */
    private static final List<String> COUNTERS = List.of("requests", "errors", "rejected");

    private static final int WINDOW_MINUTES = 5;
    /** Proxies report about eight buckets for each doubling of the latency. */
    private static final int BUCKETS_MAX = 500;

    private static final double SECONDS_PER_HOUR = 3600;
    private static final double MIB_PER_GIB = 1024;

    private final ObjectNode totals;
    /** The number of responses by minute, and by the upper bound of their latency in microseconds. */
    private final NavigableMap<Long, Map<Long, Long>> latencies = new TreeMap<>();

    private Optional<Rejection> lastRejection = Optional.empty();

    /** @param cause the limit that was reached: {@code queue}, {@code wait} or another word */
    record Rejection(String cause, Instant at) {}

    RequestStats(Optional<ObjectNode> stored) {
        totals = stored.orElseGet(() -> JsonText.object().put("v", 1));
    }

    ObjectNode stored() {
        return totals;
    }

    long count(String name) {
        return totals.path(name).asLong();
    }

    /** Adds a proxy's report. Returns whether a total has changed. */
    boolean add(JsonNode report, Instant now) {
        COUNTERS.forEach(name ->
                totals.put(name, count(name) + Math.max(0, report.path(name).asInt())));
        if (report.path("rejected").asInt() > 0) {
            lastRejection = Optional.of(new Rejection(report.path("rejectedFor").asText(), now));
        }
        var buckets = recent(now).computeIfAbsent(minute(now), minute -> new TreeMap<>());
        for (var bucket : report.path("latencyMicros")) {
            long bound = Math.max(0, bucket.path(0).asLong());
            if (buckets.size() < BUCKETS_MAX || buckets.containsKey(bound)) {
                buckets.merge(bound, (long) Math.max(0, bucket.path(1).asInt()), Long::sum);
            }
        }
        return COUNTERS.stream().anyMatch(name -> report.path(name).asInt() > 0);
    }

    void addColdStart(Duration took) {
        totals.put("coldStarts", count("coldStarts") + 1).put("lastColdStartMillis", Math.max(0, took.toMillis()));
    }

    /** Adds a sleep to the totals once it has ended, whatever ended it. Returns whether the stored record has changed. */
    boolean follow(Optional<AppHistory.Asleep> asleep, Sizes instance, Instant now) {
        var known = totals.optional("asleepSince").map(at -> Instant.ofEpochMilli(at.asLong()));
        var current = asleep.map(sleep -> sleep.since().truncatedTo(ChronoUnit.MILLIS));
        if (known.equals(current)) {
            return false;
        }
        known.map(since -> Duration.between(since, current.orElse(now))).ifPresent(slept -> {
            saved(instance, slept).forEach(totals.withObjectProperty("savedHours")::put);
            totals.put("asleepSeconds", count("asleepSeconds") + Math.max(0, slept.toSeconds()));
        });
        totals.remove("asleepSince");
        current.ifPresent(since -> totals.put("asleepSince", since.toEpochMilli()));
        return true;
    }

    /** Returns the latest rejection of the last five minutes. */
    Optional<Rejection> lastRejection(Instant now) {
        return lastRejection.filter(last -> minute(now) - minute(last.at()) < WINDOW_MINUTES);
    }

    /** Returns the resource-hours that one instance would have held in all sleeps and a further one. Memory is in GiB. */
    Map<String, Double> saved(Sizes instance, Duration further) {
        var hours = new TreeMap<String, Double>();
        hours.put("cpus", instance.cpus());
        hours.put("mem", instance.mem() / MIB_PER_GIB);
        instance.others().forEach((name, amount) -> hours.put(name, amount.units()));
        hours.replaceAll((name, amount) -> amount * Math.max(0, further.toSeconds()) / SECONDS_PER_HOUR);
        totals.path("savedHours").forEachEntry((name, earlier) -> hours.merge(name, earlier.asDouble(), Double::sum));
        return hours;
    }

    /** Returns the time within which this share of the last five minutes' responses began. */
    Optional<Duration> latency(double quantile, Instant now) {
        var all = new TreeMap<Long, Long>();
        recent(now).values().forEach(minute -> minute.forEach((bound, count) -> all.merge(bound, count, Long::sum)));
        double left =
                quantile * all.values().stream().mapToLong(Long::longValue).sum();
        for (var bucket : all.entrySet()) {
            left -= bucket.getValue();
            if (left <= 0) {
                return Optional.of(Duration.ofNanos(Math.min(bucket.getKey(), Long.MAX_VALUE / 1000) * 1000));
            }
        }
        return Optional.empty();
    }

    private NavigableMap<Long, Map<Long, Long>> recent(Instant now) {
        latencies.keySet().removeIf(minute -> Math.abs(minute(now) - minute) >= WINDOW_MINUTES);
        return latencies;
    }

    private static long minute(Instant time) {
        return time.getEpochSecond() / 60;
    }
}
