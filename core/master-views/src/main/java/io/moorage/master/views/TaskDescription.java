package io.moorage.master.views;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.PastTasks;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.text.ControlCharacters;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.FrameworkTask;
import io.moorage.cli.workload.ListedTask;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import io.moorage.protocol.json.RecordWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** The description of one task. It ends with the last lines of stderr. */
record TaskDescription(Verb verb) {
    void print(ListedTask listed) {
        var task = listed.task();
        var client = listed.client();
        verb.say("%s: %s%s".formatted(task.name(), task.state(), task.health().isEmpty() ? "" : ", " + task.health()));
        verb.say("  id          " + task.id());
        verb.say("  workload    " + client.reference(listed.workload()));
        verb.say("  host        " + task.host() + (task.ports().isEmpty() ? "" : ", port " + task.ports()));
        verb.say("  started     " + verb.ago(task.json().path("startedAt")));
        var own = verb.json() ? client.output("tasks", listed.workload()) : Optional.<ObjectNode>empty();
        printErrors(
                listed.sandbox(),
                own.stream()
                        .flatMap(output -> output.path("tasks").valueStream())
                        .filter(one -> one.path("id").asText().equals(task.id()))
                        .findFirst()
                        .orElse(task.json()));
    }

    void print(FrameworkTask found) {
        var task = found.task();
        verb.say("%s: %s".formatted(task.id(), task.state()));
        verb.say("  framework   " + task.framework());
        verb.say("  agent       " + task.agentId());
        var json = task.json();
        new PastTasks(found.master())
                .with("task", task.id()).with("running", true).latest(FrameworkTask.PAST_MAX).stream()
                        .filter(run ->
                                run.id().equals(task.id()) && run.frameworkId().equals(task.frameworkId()))
                        .findFirst()
                        .ifPresent(run -> {
                            json.set("history", RecordWriter.write(run));
                            details(run).forEach(verb::say);
                        });
        printErrors(found.sandbox(), json);
    }

    private void printErrors(Sandbox sandbox, JsonNode task) {
        var stderr = sandbox.errorLines();
        ObjectNode json = Json.object().set("task", task);
        stderr.forEach(json.putArray("lastErrorLines")::add);
        verb.answer(json);
        if (!stderr.isEmpty()) {
            verb.say("Last lines of stderr:\n  " + String.join("\n  ", stderr));
        }
    }

    private static List<String> details(TaskRun run) {
        var fields = new LinkedHashMap<String, String>();
        var request = run.request();
        fields.put("workload", run.workload().kind() + ":" + run.workload().id());
        fields.put("role", run.role());
        fields.put("host", run.hostname());
        fields.put("requested", Words.amounts(request.resources()) + (request.revocable() ? " (revocable)" : ""));
        run.peak()
                .ifPresent(peak -> fields.put(
                        "peak use", "cpus=%s,mem=%s".formatted(Words.number(peak.cpus()), Words.number(peak.mem()))));
        request.submittedAt().ifPresent(at -> fields.put("submitted", time(at)));
        run.startedAt().ifPresent(at -> fields.put("started", time(at)));
        run.end().ifPresent(end -> {
            fields.put("ended", time(end.at()));
            fields.put("cause", end.message());
        });
        fields.put("outputs", String.join(", ", request.outputs()));
        run.archive().ifPresent(state -> fields.put("archive", state));
        return fields.entrySet().stream()
                .filter(field -> !field.getValue().isEmpty())
                .map(field -> "  %-11s %s".formatted(field.getKey(), ControlCharacters.escapeLine(field.getValue())))
                .toList();
    }

    private static String time(Instant at) {
        return at.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
