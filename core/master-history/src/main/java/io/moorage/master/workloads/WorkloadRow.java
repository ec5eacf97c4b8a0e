package io.moorage.master.workloads;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.engine.notice.Subject;
import io.moorage.link.PluginTraits;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.ListEntry;
import io.moorage.workload.list.Listing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A workload as its plugin reported it; see {@link ListEntry}. */
public record WorkloadRow(
        String kind,
        PluginTraits traits,
        String id,
        Role role,
        String status,
        String message,
        long ready,
        long desired,
        JsonNode resources,
        JsonNode details,
        List<Event> events,
        JsonNode obstacles) {
    private static final int EVENTS_MAX = 5;
    private static final List<String> OBSTACLES = List.of("waiting", "unreachable", "alternativeFix", "sinceMillis");
    private static final List<String> BROKEN = List.of("crashing", "stuck", "unhealthy");
    private static final List<String> STATUSES =
            Stream.of(ListEntry.Status.values()).map(ListEntry.Status::label).toList();

    public static final Listing<WorkloadRow> LIST = new Listing<>(
                    "id", Comparator.comparing(WorkloadRow::id).thenComparing(WorkloadRow::kind))
            .search(WorkloadRow::texts)
            .status(WorkloadRow::status, STATUSES)
            .filter("kind", Filters.anyOf(WorkloadRow::kind))
            .filter("role", Filters.withinRole(WorkloadRow::role))
            .filter("type", Filters.anyOf(row -> row.details.path("type").asText()))
            .choice("deploying", row -> String.valueOf(row.details.has("deployment")), List.of("true", "false"))
            .filter("prefix", prefix -> row -> row.id.startsWith(prefix))
            .sort("id", WorkloadRow::id)
            .sort("kind", WorkloadRow::kind)
            .sort("role", row -> row.role.value())
            .sort("ready", WorkloadRow::ready)
            .sort("desired", WorkloadRow::desired)
            .sort("cpus", row -> row.resources.path("cpus").asDouble())
            .sort("mem", row -> row.resources.path("mem").asDouble())
            .sort("changedAt", row -> row.changedAt().orElse(null))
            .sort("running", row -> row.details.path("running").asLong())
            .sort("failed", row -> row.details.path("failed").asLong())
            .sort("nextRunAt", row -> row.details.path("nextRunAt").textValue())
            .sort("lastRunAt", row -> row.details.path("lastRunAt").textValue())
            .sort("submittedAt", row -> row.details.path("submittedAt").textValue());

    /** A recent change. The text completes a sentence about the workload. */
    public record Event(Instant at, boolean warning, String text) {}

    /** Also reads the plain summaries of a plugin that serves its kind without {@code KindRoutes}. */
    public static WorkloadRow read(String kind, PluginTraits traits, JsonNode json) {
        int status = STATUSES.indexOf(
                json.path(json.has("status") ? "status" : "state").asText().toLowerCase(Locale.ROOT));
        return new WorkloadRow(
                kind,
                traits,
                json.path("id").asText(),
                new Role(json.path("role").asText(Role.DEFAULT.value())),
                status < 0 ? ListEntry.Status.RUNNING.label() : STATUSES.get(status),
                json.path("message").asText(),
                json.path("ready").asLong(),
                json.path("desired").asLong(),
                objectOrEmpty(json.path("resources")),
                objectOrEmpty(json.path("details")),
                json.path("events")
                        .valueStream()
                        .limit(EVENTS_MAX)
                        .map(event -> new Event(
                                Instant.ofEpochMilli(event.path("atMillis").asLong()),
                                event.path("warning").asBoolean(),
                                event.path("text").asText()))
                        .toList(),
                obstacles(json));
    }

    private static JsonNode obstacles(JsonNode row) {
        var obstacles = JsonText.object();
        OBSTACLES.stream().filter(row::has).forEach(name -> obstacles.set(name, row.get(name)));
        return obstacles;
    }

    public WorkloadRow withMessage(String text) {
        return new WorkloadRow(
                kind, traits, id, role, status, text, ready, desired, resources, details, events, obstacles);
    }

    private static JsonNode objectOrEmpty(JsonNode json) {
        return json.isObject() ? json : JsonText.object();
    }

    /** Returns why the last notification was not delivered. */
    public Optional<String> notifyError() {
        return Optional.ofNullable(details.path("notifyError").textValue());
    }

    /** Returns whether it is a job that its user, or the end of its lease, has stopped. */
    public boolean stopped() {
        return details.path("phase").asText().equals("stopped");
    }

    /** Returns whether it should serve and has no ready task. Only a workload that is always on is down while it waits or starts. */
    public boolean isDownService() {
        return ready == 0
                && desired > 0
                && (traits.alwaysOn() || (!traits.finite() && !traits.privileged() && BROKEN.contains(status)));
    }

    public Optional<String> dataLoss() {
        return Optional.ofNullable(details.path("dataLoss").textValue());
    }

    public Optional<Instant> changedAt() {
        return events.stream().map(Event::at).max(Comparator.naturalOrder());
    }

    /** Returns when its bad status began, if its kind reports that. */
    public Optional<Instant> since() {
        return obstacles.optional("sinceMillis").map(millis -> Instant.ofEpochMilli(millis.asLong()));
    }

    public Subject subject() {
        return new Subject(Subject.Type.WORKLOAD, id, kind);
    }

    /** Returns the start of a sentence, such as {@code Service '/web'}. */
    public String title() {
        var noun = traits.naming() == PluginTraits.Naming.STEPS && details.has("steps")
                ? "Workflow"
                : traits.noun().orElseGet(() -> Character.toUpperCase(kind.charAt(0)) + kind.substring(1));
        return noun + " '" + id + "'";
    }

    /** Times and generated IDs would match almost any number. */
    private List<String> texts() {
        var texts = new ArrayList<>(List.of(id, role.value()));
        details.forEachEntry((name, value) -> {
            if (value.isTextual() && !name.endsWith("At") && !name.equals("deployment")) {
                texts.add(value.asText());
            }
        });
        return texts;
    }

    public ObjectNode json() {
        var json = JsonText.object()
                .put("kind", kind)
                .put("id", id)
                .put("role", role.value())
                .put("status", status)
                .put("message", message)
                .put("ready", ready)
                .put("desired", desired);
        changedAt().ifPresent(at -> json.put("changedAt", at.toString()));
        json.set("resources", resources);
        return json.set("details", details);
    }
}
