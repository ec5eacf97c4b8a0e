package io.moorage.batch.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.batch.engine.Job;
import io.moorage.batch.engine.Workflow;
import io.moorage.batch.model.JobWriter;
import io.moorage.workload.json.JsonText;
import java.time.Instant;
import java.util.List;

/** Shows a workflow as a job whose counts are the sums over its steps. */
final class WorkflowJson {
    private static final List<String> COUNTS = List.of("tasks", "waiting", "live", "succeeded", "failed", "skipped");

    private WorkflowJson() {}

    static ObjectNode summary(Workflow workflow, Instant now) {
        var json = JsonText.object().put("id", workflow.id()).put("state", state(workflow));
        var outcomes = JsonText.object();
        var steps = JsonText.array();
        for (var job : workflow.steps()) {
            var step = JobJson.summary(job, now);
            COUNTS.forEach(name -> add(json, name, step.path(name)));
            step.path("outcomes").forEachEntry((name, count) -> add(outcomes, name, count));
            if (step.has("revocable")) {
                add(json.put("revocable", true), "evictions", step.path("evictions"));
            }
            step.optional("preemptions").ifPresent(count -> add(json, "preemptions", count));
            steps.add(step);
        }
        json.set("outcomes", outcomes);
        json.put("createdAt", workflow.steps().getFirst().createdAt().toString());
        workflow.endedAt().ifPresent(at -> json.put("endedAt", at.toString()));
        return json.set("steps", steps);
    }

    static ObjectNode definition(Workflow workflow) {
        return JobWriter.writeWorkflow(
                workflow.id(), workflow.steps().stream().map(Job::definition).toList());
    }

    static String state(Workflow workflow) {
        if (workflow.removing()) {
            return "removing";
        }
        var states = workflow.steps().stream().map(JobJson::state).toList();
        if (workflow.over()) {
            return states.contains("failed") ? "failed" : "succeeded";
        }
        return states.stream().allMatch("waiting"::equals) ? "waiting" : "running";
    }

    private static void add(ObjectNode sums, String name, JsonNode count) {
        sums.put(name, sums.path(name).asInt() + count.asInt());
    }
}
