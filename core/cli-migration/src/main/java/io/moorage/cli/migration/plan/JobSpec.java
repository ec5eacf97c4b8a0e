package io.moorage.cli.migration.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A job as Chronos' API shows it, in either cluster. */
public record JobSpec(JsonNode json) {
    private static final String VARIABLES = "environmentVariables";
    private static final String SCHEDULE = Origin.PREFIX + "SCHEDULE";
    private static final String MOVING = Origin.PREFIX + "MOVING";
    private static final List<String> COUNTERS =
            List.of("successCount", "errorCount", "lastSuccess", "lastError", "errorsSinceLastSuccess");

    public static SortedMap<String, JobSpec> byName(JsonNode jobs) {
        var all = new TreeMap<String, JobSpec>();
        jobs.valueStream().map(JobSpec::new).forEach(job -> all.put(job.name(), job));
        return all;
    }

    public String name() {
        return json.path("name").asText();
    }

    public List<String> parents() {
        return Json.texts(json.path("parents"));
    }

    public boolean scheduled() {
        return parents().isEmpty();
    }

    public boolean enabled() {
        return !json.path("disabled").asBoolean();
    }

    public Optional<Origin> origin() {
        return Origin.of(json);
    }

    public String schedule() {
        return json.path("schedule").asText();
    }

    /** Returns the slots that the scheduler has not yet started, queued or skipped. */
    public Optional<Interval> remaining() {
        return interval(schedule());
    }

    private Optional<Interval> interval(String text) {
        return Interval.parse(text, json.path("scheduleTimeZone").asText(""));
    }

    /** Returns when the latest run ended, by its scheduler's clock. */
    public Instant lastEnd() {
        return Stream.of("lastSuccess", "lastError")
                .flatMap(field -> Interval.time(json.path(field).asText()).stream())
                .map(OffsetDateTime::toInstant)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    /** Returns whether a cutover or undo found the job enabled and has not finished. */
    public boolean moving() {
        return Origin.value(json, MOVING).isPresent();
    }

    public JobSpec withMoving(boolean moving) {
        return new JobSpec(withVariables(moving ? Map.of(MOVING, "true") : Map.of(), MOVING));
    }

    public JobSpec withEnabled(boolean enabled) {
        return new JobSpec(writable().put("disabled", !enabled));
    }

    public JobSpec withSchedule(String schedule) {
        return new JobSpec(writable().put("schedule", schedule));
    }

    /** Returns the suspended definition for this cluster. */
    ObjectNode imported(String source) {
        var origin = new TreeMap<>(Map.of(Origin.SOURCE, source, Origin.DIGEST, digest()));
        if (scheduled()) {
            origin.put(SCHEDULE, schedule());
        }
        return withVariables(origin, Origin.PREFIX).put("disabled", true).remove(COUNTERS);
    }

    /** Returns whether this imported job stems from the present version of the old one. */
    public boolean matches(JobSpec old) {
        var imported = Origin.value(json, SCHEDULE).orElse("");
        boolean sameSlots = !old.scheduled()
                || imported.equals(old.schedule())
                || old.interval(imported)
                        .flatMap(first -> old.remaining().filter(first::leadsTo))
                        .isPresent();
        return sameSlots
                && origin().filter(origin -> origin.digest().equals(old.digest()))
                        .isPresent();
    }

    /** Leaves out the fields that runs and cutovers change. */
    private String digest() {
        var copy = writable().remove(COUNTERS).remove(List.of("disabled", "schedule", "parents"));
        parents().stream().sorted().forEach(copy.putArray("parents")::add);
        return Origin.digest(copy);
    }

    private ObjectNode withVariables(Map<String, String> added, String removedPrefix) {
        var copy = writable();
        var variables = copy.putArray(VARIABLES);
        json.path(VARIABLES)
                .valueStream()
                .filter(variable -> !variable.path("name").asText().startsWith(removedPrefix))
                .forEach(variables::add);
        added.forEach((name, value) -> variables.addObject().put("name", name).put("value", value));
        return copy;
    }

    /** Chronos lists each download under both {@code uris} and {@code fetch}, but a job may have only one of them. */
    private ObjectNode writable() {
        ObjectNode copy = json.deepCopy();
        return copy.path("fetch").isEmpty() ? copy : copy.without("uris");
    }
}
