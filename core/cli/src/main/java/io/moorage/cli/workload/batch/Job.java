package io.moorage.cli.workload.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A batch job as it is shown. */
public record Job(JsonNode json) {
    public String id() {
        return json.path("id").asText();
    }

    public String state() {
        return json.path("state").asText();
    }

    public int tasks() {
        return json.path("tasks").asInt();
    }

    public int live() {
        return json.path("live").asInt();
    }

    public int succeeded() {
        return json.path("succeeded").asInt();
    }

    public int failed() {
        return json.path("failed").asInt();
    }

    public int ended() {
        return succeeded() + failed() + json.path("skipped").asInt();
    }

    /** Returns the steps of a workflow, or nothing for a job. */
    public List<Job> steps() {
        return Json.elements(json.path("steps")).stream().map(Job::new).toList();
    }

    /** Returns the definition of each step, or else the job's own. */
    public List<JsonNode> definitions() {
        var definition = json.path("definition");
        if (!definition.has("steps")) {
            return List.of(definition);
        }
        var steps = new ArrayList<JsonNode>();
        for (var step : definition.path("steps")) {
            steps.add(step.<ObjectNode>deepCopy()
                    .put("role", definition.path("role").asText("*")));
        }
        return steps;
    }

    /** Whether nothing of it waits or runs. */
    public boolean over() {
        return state().equals("succeeded") || state().equals("failed");
    }

    /** "about 8.0 s"; empty while nothing is known. */
    public String left() {
        return json.has("secondsLeft")
                ? "about "
                        + Words.duration(Duration.ofMillis(
                                (long) (json.path("secondsLeft").asDouble() * 1000)))
                : "";
    }

    /** One line that says how far it is. */
    public String progress() {
        var text = new StringBuilder("%d of %d done".formatted(ended(), tasks()));
        if (failed() > 0) {
            text.append(", %d failed".formatted(failed()));
        }
        if (json.path("skipped").asInt() > 0) {
            text.append(", %d skipped".formatted(json.path("skipped").asInt()));
        }
        text.append(", %d active".formatted(live()));
        var active = steps().stream()
                .filter(step -> step.live() > 0)
                .map(step -> step.json.path("name").asText())
                .toList();
        if (!active.isEmpty()) {
            text.append(" in ").append(String.join(", ", active));
        }
        if (json.path("tasksPerSecond").asDouble() > 0) {
            text.append(", %s per second"
                    .formatted(Words.number(json.path("tasksPerSecond").asDouble())));
        }
        return text + (left().isEmpty() ? "" : ", %s left".formatted(left()));
    }

    /** All that there is to say of it. */
    public List<String> lines(Causes causes) {
        var lines = new ArrayList<>(List.of("%s: %s".formatted(id(), state()), "  " + progress()));
        (over() ? why() : causes.before(why())).forEach(why -> lines.add("  " + why));
        if (!steps().isEmpty()) {
            lines.addAll(table("STEP", steps()).toString().lines().toList());
        }
        if (!lastFailures().isEmpty()) {
            lines.add("Recent failures:");
            lastFailures().forEach(failure -> lines.add("  " + failure));
        }
        return lines;
    }

    /** Returns one row for each job. */
    public static Table table(String title, List<Job> jobs) {
        var table = new Table(title, "STATE", "DONE", "FAILED", "ACTIVE", "LEFT");
        jobs.forEach(job -> table.row(
                job.id(),
                job.state(),
                "%d/%d".formatted(job.ended(), job.tasks()),
                Integer.toString(job.failed()),
                Integer.toString(job.live()),
                job.left()));
        return table;
    }

    public List<String> why() {
        return Json.elements(json.path("why")).stream().map(JsonNode::asText).toList();
    }

    /** How the last ones failed, newest first. */
    public List<String> lastFailures() {
        return Json.elements(json.path("lastFailures")).stream()
                .map(failure -> failure.path("sentence").asText())
                .toList();
    }
}
