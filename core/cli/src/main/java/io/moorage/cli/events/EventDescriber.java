package io.moorage.cli.events;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.EventStream;
import io.moorage.cli.client.Json;
import io.moorage.cli.tasks.client.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Describes events in the master's words. Changes without such wording get their type and IDs. */
public final class EventDescriber {
    /** Changes that the master has no words for, although they are not bookkeeping. */
    private static final Set<String> NOTEWORTHY = Set.of(
            "FrameworkUpdated", "OperationFinished", "PluginExempted", "RestoreStarted", "RestoreDifferenceFound");

    /** Hostnames and framework names by ID. */
    private final Map<String, String> names = new HashMap<>();

    /** The latest status of each task. An agent repeats a status until the framework acknowledges it. */
    private final Map<JsonNode, JsonNode> statuses = new HashMap<>();

    /** Starts with the names in a response of {@code /moorage/v1/state}. */
    public EventDescriber(JsonNode state) {
        state.path("agents").forEach(agent -> remember(agent.path("id"), agent.path("hostname")));
        state.path("frameworks").forEach(framework -> remember(framework.path("id"), framework.path("name")));
    }

    public List<DescribedChange> describe(EventStream.Event event) {
        var changes = Json.elements(event.json().path("changes"));
        if (changes.isEmpty()) {
            var notice = event.type().equals("reset")
                    ? Notice.ofCluster(true, "The event stream restarted; some events may be missing.")
                    : summary(event.type(), event.json());
            return List.of(new DescribedChange(notice, Optional.empty(), false));
        }
        var notices = event.json().path("notices");
        return IntStream.range(0, changes.size())
                .boxed()
                .flatMap(index -> describeChange(changes.get(index), notices.path(index)))
                .toList();
    }

    private Stream<DescribedChange> describeChange(JsonNode json, JsonNode described) {
        remember(json.path("agentId"), json.path("hostname"));
        remember(json.path("frameworkId"), json.at("/info/name"));
        var notices = isRepeatedStatus(json)
                ? List.<Notice>of()
                : described.valueStream().map(Notice::of).toList();
        var at = timestamp(json);
        if (notices.isEmpty()) {
            String type = json.path("@").asText("UnknownChange");
            boolean bookkeeping = described.isArray() && !NOTEWORTHY.contains(type);
            return Stream.of(new DescribedChange(summary(type, json), at, bookkeeping));
        }
        return notices.stream().map(notice -> new DescribedChange(notice, at, false));
    }

    private boolean isRepeatedStatus(JsonNode change) {
        String type = change.path("@").asText();
        if (type.equals("TaskForgotten")) {
            statuses.remove(change.path("task"));
        }
        JsonNode status = change.path("status");
        return type.equals("TaskUpdated")
                && status.isObject()
                && status.equals(statuses.put(change.path("task"), status));
    }

    private static Optional<Instant> timestamp(JsonNode change) {
        return Stream.of("/status/timestamp", "/at", "/madeAt")
                .map(change::at)
                .filter(JsonNode::isNumber)
                .findFirst()
                .map(seconds -> Instant.ofEpochMilli((long) (seconds.asDouble() * 1000)));
    }

    /** Returns a sentence such as "Filter set: framework 'marathon', agent 'host1', role '*'." */
    private Notice summary(String type, JsonNode change) {
        var details = new ArrayList<String>();
        add(details, "task", change.at("/task/taskId"), Task::name);
        add(details, "state", change.path("latest"), UnaryOperator.identity());
        add(details, "offer", change.path("offerId"), UnaryOperator.identity());
        add(details, "framework", change.findPath("frameworkId"), this::name);
        add(details, "agent", change.path("agentId"), this::name);
        add(details, "plugin", change.path("pluginId"), UnaryOperator.identity());
        add(details, "role", change.path("role"), UnaryOperator.identity());
        add(details, "detail", change.path("description"), UnaryOperator.identity());
        String words = type.replaceAll("(?<=[a-z])(?=[A-Z])|_", " ").toLowerCase(Locale.ROOT);
        String title = words.isEmpty() ? "Event" : Character.toUpperCase(words.charAt(0)) + words.substring(1);
        return Notice.ofCluster(false, title + (details.isEmpty() ? "" : ": " + String.join(", ", details)) + ".");
    }

    private static void add(List<String> details, String label, JsonNode value, UnaryOperator<String> display) {
        if (value.isTextual()) {
            details.add("%s '%s'".formatted(label, display.apply(value.asText())));
        }
    }

    private void remember(JsonNode id, JsonNode name) {
        if (id.isTextual() && name.isTextual()) {
            names.put(id.asText(), name.asText());
        }
    }

    private String name(String id) {
        return names.getOrDefault(id, id);
    }
}
