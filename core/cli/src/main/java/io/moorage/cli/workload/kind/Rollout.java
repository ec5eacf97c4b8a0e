package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.tasks.client.Task;
import java.util.ArrayList;
import java.util.List;

/** The progress of a workload whose tasks are replaced by versions, as its kind reports it. */
public record Rollout(JsonNode json) {
    public String version() {
        return json.path("version").asText();
    }

    /** Returns whether the stage is one of these, which are separated by {@code |}. */
    boolean isAt(String stages) {
        return json.path("stage").asText().matches(stages);
    }

    /** Returns the recent exits, the latest first. */
    public List<JsonNode> exits() {
        return Json.elements(json.path("exits"));
    }

    List<String> failingChecks() {
        return Json.texts(json.path("failingChecks"));
    }

    /** Returns the scheduler's reasons, without those on exits and checks if the causes, which may be newer, report them. */
    public List<String> reasonsBeside(Causes causes) {
        var reported = new ArrayList<>(failingChecks());
        exits().forEach(exit -> reported.add(exit.path("reason").asText()));
        return Json.texts(json.path("reasons")).stream()
                .filter(sentence -> causes.all().isEmpty() || !reported.contains(sentence))
                .toList();
    }

    static String sentence(JsonNode exit) {
        var task =
                Task.name(exit.path("id").asText()) + " on " + exit.path("host").asText();
        var message = exit.path("message").asText();
        if (exit.path("failedCheck").asBoolean()) {
            return task + " was " + message.replaceFirst("^K", "k");
        }
        boolean repeats = message.isEmpty() || message.matches("Command exited with status \\d+");
        return "%s exited: %s%s".formatted(task, exit.path("result").asText(), repeats ? "." : ". " + message);
    }
}
