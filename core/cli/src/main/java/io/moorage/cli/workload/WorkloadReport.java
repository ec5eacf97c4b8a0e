package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.text.Table;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A plugin's report on one workload of any kind. */
public record WorkloadReport(KindClient kind, JsonNode json) {
    public String id() {
        return json.path("id").asText();
    }

    /** Returns {@code KIND:ID}, which is unique in the cluster. */
    public String reference() {
        return kind.reference(id());
    }

    public String state() {
        return json.path("state").asText().toLowerCase(Locale.ROOT);
    }

    public String message() {
        return json.path("message").asText();
    }

    public List<JsonNode> list(String field) {
        return Json.elements(json.path(field));
    }

    /** Returns the state and counts, such as {@code starting (head 1/1, worker 0/2)}. */
    public String summary() {
        return state() + (counts().isEmpty() ? "" : " (" + counts() + ")");
    }

    /** Returns the summary and the message. */
    public String progress() {
        return summary() + (message().isEmpty() ? "" : ": " + message());
    }

    public Causes causes() {
        return Causes.of(kind.master(), kind.name(), id());
    }

    /** Returns the summary and the causes, or the message if there are none. */
    public String progress(Causes causes) {
        return causes.all().isEmpty()
                ? progress()
                : summary() + ": " + String.join(" ", causes.before(List.of(message())));
    }

    /** Returns one line for each endpoint and hint. */
    public List<String> usage() {
        return Stream.concat(pairs("endpoints", "name", "address"), pairs("hints", "title", "command"))
                .toList();
    }

    /** Returns the output of {@code moor describe}. */
    public String details(Causes causes, UnaryOperator<String> agentName) {
        var text = new StringBuilder("%s: %s\n  role: %s\n"
                .formatted(reference(), progress(causes), json.path("role").asText()));
        usage().forEach(line -> text.append(line).append('\n'));
        var tasks = new Table("TASK", "COMPONENT", "STATE", "AGENT");
        for (var task : list("tasks")) {
            tasks.row(
                    task.path("id").asText(),
                    task.path("component").asText(),
                    task.path("state").asText().replace("TASK_", "").toLowerCase(Locale.ROOT),
                    agentName.apply(task.path("agentId").asText()));
        }
        return text + (tasks.isEmpty() ? "" : "\n" + tasks);
    }

    public static Table table(List<WorkloadReport> workloads) {
        var table = new Table("WORKLOAD", "KIND", "STATE", "READY", "ROLE");
        workloads.forEach(workload -> table.row(
                workload.id(),
                workload.kind.name(),
                workload.state(),
                workload.counts(),
                workload.json.path("role").asText()));
        return table;
    }

    private String counts() {
        return list("components").stream()
                .map(part -> "%s %d/%d"
                        .formatted(
                                part.path("name").asText(),
                                part.path("ready").asInt(),
                                part.path("desired").asInt()))
                .collect(Collectors.joining(", "));
    }

    private Stream<String> pairs(String field, String key, String value) {
        return list(field).stream()
                .map(item -> "  %s: %s"
                        .formatted(item.path(key).asText(), item.path(value).asText()));
    }
}
