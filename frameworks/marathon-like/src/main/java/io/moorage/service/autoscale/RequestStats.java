package io.moorage.service.autoscale;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.service.engine.stored.AppHistory;
import io.moorage.service.traffic.Sample;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.offer.Sizes;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The totals of one service since it began to follow requests, which are stored. */
final class RequestStats {
    private static final int WINDOW_MINUTES = 5;
    private static final double SECONDS_PER_HOUR = 3600;
    private static final double MIB_PER_GIB = 1024;

    private final ObjectNode totals;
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

    void add(Sample sample, Instant now) {
        totals.put("requests", count("requests") + sample.counts().requests())
                .put("errors", count("errors") + sample.counts().errors())
                .put("rejected", count("rejected") + sample.rejected());
        if (sample.rejected() > 0) {
            lastRejection = Optional.of(new Rejection(sample.rejectedFor(), now));
        }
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

    private static long minute(Instant time) {
        return time.getEpochSecond() / 60;
    }
}
