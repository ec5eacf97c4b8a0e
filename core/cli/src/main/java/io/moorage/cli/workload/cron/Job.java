package io.moorage.cli.workload.cron;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.explain.causes.Causes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** One job with its history. */
public record Job(JsonNode json) {
    /**
     * One of its tasks, and where it wrote its output.
     *
     * @param how it ended, or that it runs
     */
    public record Run(String taskId, String agentId, String how) {}

    public String name() {
        return json.path("name").asText();
    }

    /** Why it is as it is. */
    public List<String> sentences() {
        return texts("sentences");
    }

    public List<String> nextSlots() {
        return texts("nextSlots");
    }

    public String frameworkId() {
        return explained().path("frameworkId").asText();
    }

    /** A line for each entry, the newest first. */
    public List<String> history() {
        return Json.elements(explained().path("history")).stream()
                .map(Job::line)
                .toList();
    }

    /** The newest that runs, else the newest that ended. */
    public Optional<Run> newestRun() {
        return runs().findFirst();
    }

    /** The one with that task id, if it runs or is remembered. */
    public Optional<Run> run(String taskId) {
        return runs().filter(run -> run.taskId().equals(taskId)).findFirst();
    }

    private Stream<Run> runs() {
        var running = Json.elements(explained().path("running")).reversed();
        var history = Json.elements(explained().path("history"));
        return Stream.concat(running.stream(), history.stream().filter(entry -> entry.has("taskId")))
                .map(run -> new Run(
                        run.path("taskId").asText(),
                        run.path("agentId").asText(),
                        run.path("outcome").asText("running").toLowerCase(Locale.ROOT)));
    }

    /** All that there is to say of it. */
    public List<String> lines(Causes causes) {
        var lines = new ArrayList<String>();
        lines.add(name());
        causes.before(sentences()).forEach(sentence -> lines.add("  " + sentence));
        if (!nextSlots().isEmpty()) {
            lines.add("Next: " + String.join(", ", nextSlots()));
        }
        history().forEach(line -> lines.add("  " + line));
        return lines;
    }

    private List<String> texts(String field) {
        return Json.elements(explained().path(field)).stream()
                .map(JsonNode::asText)
                .toList();
    }

    private JsonNode explained() {
        return json.path("moorage.explain");
    }

    private static String line(JsonNode entry) {
        return entry.has("missed")
                ? "%s  missed %d: %s"
                        .formatted(
                                entry.path("first").asText(),
                                entry.path("count").asLong(),
                                entry.path("message").asText())
                : "%s  %s%s  on %s, task %s%s"
                        .formatted(
                                entry.path("due").asText(),
                                entry.path("outcome").asText().toLowerCase(Locale.ROOT),
                                exit(entry.path("exit")),
                                entry.path("host").asText(),
                                entry.path("taskId").asText(),
                                why(entry));
    }

    /** What the agent says, unless the exit says it all. */
    private static String why(JsonNode entry) {
        var message = entry.path("message").asText();
        return entry.has("exit") || message.isEmpty() ? "" : ": " + message;
    }

    private static String exit(JsonNode exit) {
        if (exit.has("code")) {
            return ", code " + exit.path("code").asInt();
        }
        if (exit.has("signal")) {
            return ", signal " + exit.path("signal").asInt();
        }
        return exit.has("outOfMemory") ? ", out of memory" : "";
    }
}
