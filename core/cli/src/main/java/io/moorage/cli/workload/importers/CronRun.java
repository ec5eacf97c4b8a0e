package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.DryRun;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.Rejections;
import io.moorage.cli.workload.kind.Changes;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.Submission;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;

/**
 * Creates or replaces a cron job for {@code moor run}.
 *
 * @param siblings the file's cron jobs by name
 */
record CronRun(Verb verb, MasterClient master, Definition definition, Map<String, Definition> siblings)
        implements Submission {
    private static final String ROOT = "/v1/scheduler";

    @Override
    public void validate() {
        dryRun();
    }

    @Override
    public JsonNode preview() {
        var plan = dryRun().orElseThrow(() -> FailedException.usage(
                "Cannot preview job '%s'.".formatted(definition.id()),
                "You have no write access, or the cron framework is not running.",
                "Check your token and 'moor plugin list'."));
        var diff = Changes.ofDryRun(master, plan, definition.json());
        var slots = Json.texts(plan.path("nextSlots"));
        var json = Json.object().put("name", definition.id()).put("exists", plan.has("before"));
        diff.print(verb, (plan.has("before") ? (diff.isEmpty() ? "= " : "~ ") : "+ ") + definition.id(), json);
        if (diff.isEmpty()) {
            verb.say("No changes.");
        }
        if (slots.isEmpty()) {
            warnIfScheduled(plan.path("after"));
        } else {
            verb.say("Next: " + String.join(", ", slots));
        }
        return json.set("nextSlots", plan.path("nextSlots"));
    }

    @Override
    public void submit() {
        var route = definition.prerequisites().isEmpty() ? "/iso8601" : "/dependency";
        check(master.post(ROOT + route, Optional.of(definition.json())));
    }

    @Override
    public JsonNode await() {
        var report = KindClient.at(master, definition.kindName()).get(definition.id());
        var job = report.json();
        verb.say("Saved job '%s'. %s"
                .formatted(definition.id(), job.path("message").asText()));
        if (job.at("/status/nextSlots").isEmpty()) {
            warnIfScheduled(job.path("definition"));
        }
        return report.output(verb, "run");
    }

    private void warnIfScheduled(JsonNode job) {
        if (job.has("schedule") && !job.path("disabled").asBoolean()) {
            verb.warn("The schedule of job '%s' has no future run. The job runs only when started manually."
                    .formatted(definition.id()));
        }
    }

    private Optional<JsonNode> dryRun() {
        var pending = Json.object();
        var ancestors = new ArrayDeque<>(definition.prerequisites());
        while (!ancestors.isEmpty()) {
            var ancestor = siblings.get(ancestors.pop());
            if (ancestor != null && !pending.has(ancestor.id())) {
                ancestor.prerequisites().forEach(pending.putArray(ancestor.id())::add);
                ancestors.addAll(ancestor.prerequisites());
            }
        }
        var request = Json.object().<JsonNode>setAll(Map.of("job", definition.json(), "pending", pending));
        return DryRun.request(master, ROOT + "/dry-run", request)
                .map(answer -> check(answer).json());
    }

    private Answer check(Answer answer) {
        return Rejections.check(
                answer,
                definition,
                "Cannot save job '%s' from '%s'.".formatted(definition.id(), definition.file()),
                "Fix the file and retry.");
    }
}
