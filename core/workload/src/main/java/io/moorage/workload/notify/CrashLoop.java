package io.moorage.workload.notify;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TaskId;
import io.moorage.workload.notify.Observation.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Counts the failures of a workload that should run forever, and decides when it is stable again. */
final class CrashLoop {

    private static final int FAILURES = 3;
    private static final Duration WINDOW = Duration.ofHours(1);

    /** Failures of finite work are no crash loop. */
    private static final Set<Condition> FINITE = Set.of(Condition.RUNNING, Condition.FAILED, Condition.SUCCEEDED);

    private final List<Instant> failures = new ArrayList<>();
    private Optional<TaskId> lastFailed = Optional.empty();
    private Optional<Instant> healthySince = Optional.empty();
    private Duration lastHealthyPeriod = Duration.ZERO;

    /** How long the workload was healthy before its latest failure. */
    private Duration uptime = Duration.ZERO;

    /** Returns whether the observation has a new failure that makes or continues a loop. */
    boolean observe(Observation seen, Instant now) {
        boolean failed = !FINITE.contains(seen.condition())
                && seen.failedTask().isPresent()
                && !seen.failedTask().equals(lastFailed);
        if (failed || seen.condition() != Condition.HEALTHY) {
            healthySince.ifPresent(since -> lastHealthyPeriod = Duration.between(since, now));
            healthySince = Optional.empty();
        } else if (healthySince.isEmpty()) {
            healthySince = Optional.of(now);
        }
        if (failed) {
            lastFailed = seen.failedTask();
            uptime = lastHealthyPeriod;
            lastHealthyPeriod = Duration.ZERO;
            failures.removeIf(at -> at.plus(WINDOW).isBefore(now));
            if (looping()) {
                failures.removeFirst();
            }
            failures.add(now);
        } else if (looping() && stable(now)) {
            clear();
        }
        return failed && looping();
    }

    /** Returns whether the workload has been healthy for long enough. A slow loop is healthy between its failures too. */
    boolean stable(Instant now) {
        return Watch.lasted(healthySince, Watch.SETTLING, now)
                && (!looping() || Watch.lasted(healthySince, uptime.multipliedBy(2), now));
    }

    void clear() {
        failures.clear();
    }

    private boolean looping() {
        return failures.size() >= FAILURES;
    }

    void write(ObjectNode json) {
        lastFailed.ifPresent(task -> json.put("lastFailed", task.value()).put("uptimeSeconds", uptime.toSeconds()));
        failures.forEach(at -> json.withArrayProperty("failures").add(at.toEpochMilli()));
    }

    void read(JsonNode json) {
        lastFailed = json.optional("lastFailed").map(task -> new TaskId(task.asText()));
        uptime = Duration.ofSeconds(json.path("uptimeSeconds").asLong());
        json.path("failures").forEach(at -> failures.add(Instant.ofEpochMilli(at.asLong())));
    }
}
