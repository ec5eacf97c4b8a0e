package io.moorage.batch.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FrameworkId;
import io.moorage.api.scheduler.Response;
import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.engine.Job;
import io.moorage.batch.engine.Retries;
import io.moorage.batch.engine.Workflow;
import io.moorage.batch.model.IndexRange;
import io.moorage.batch.model.JobWriter;
import io.moorage.batch.model.Refusal;
import io.moorage.batch.model.Refusal.Kind;
import io.moorage.batch.model.Result;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.util.List;
import java.util.Map;

/** Jobs, all and one, and trying again. */
final class JobRoutes {
    private final BatchEngine engine;

    JobRoutes(BatchEngine engine) {
        this.engine = engine;
    }

    Response handleAll(Turn turn, Call call) {
        return switch (call.method()) {
            case "GET" -> list(turn);
            case "POST" -> create(turn, call);
            default -> Api.method(call, "GET or POST");
        };
    }

    private Response list(Turn turn) {
        var body = JsonText.object()
                .put("frameworkId", engine.frameworkId().map(id -> id.value()).orElse(null));
        var jobs = body.putArray("jobs");
        engine.state()
                .jobs(turn.caller())
                .map(Job::submissionId)
                .distinct()
                .forEach(id -> jobs.add(summary(turn, id, engine.state().members(id))));
        if (!turn.caller().confined() && !engine.state().setAside().isEmpty()) {
            var unreadable = body.putObject("unreadableRecords");
            engine.state().setAside().forEach(unreadable::put);
        }
        return Answer.json(200, body);
    }

    private Response create(Turn turn, Call call) {
        return switch (body(call)) {
            case Result.Refused<JsonNode> refused -> RefusalAnswer.of(refused.refusal());
            case Result.Ok<JsonNode> body -> create(turn, body.value(), call.flag("dryRun", false));
        };
    }

    private Response create(Turn turn, JsonNode body, boolean dryRun) {
        return switch (engine.commands().create(turn, body, !dryRun)) {
            case Result.Refused<List<Job>> refused -> RefusalAnswer.of(refused.refusal());
            case Result.Ok<List<Job>> ok -> {
                var id = ok.value().getFirst().submissionId();
                var json = withDefinition(turn, id, ok.value());
                yield dryRun ? Answer.json(200, json) : Answer.json(201, json, Map.of("Location", Api.PATH + "/" + id));
            }
        };
    }

    private static Result<JsonNode> body(Call call) {
        return switch (call.body()) {
            case Parsed.Document document -> new Result.Ok<>(document.node());
            case Parsed.Malformed malformed -> new Result.Refused<>(Refusal.of(Kind.MALFORMED, malformed.sentence()));
        };
    }

    Response handleOne(Turn turn, Call call, String id) {
        return switch (call.method()) {
            case "GET" -> whole(turn, id);
            case "DELETE" ->
                engine.commands()
                        .remove(turn, id)
                        .map(RefusalAnswer::of)
                        .orElseGet(() ->
                                Answer.json(200, JsonText.object().put("id", id).put("state", "removing")));
            default -> Api.method(call, "GET or DELETE");
        };
    }

    private Response whole(Turn turn, String id) {
        var jobs = engine.state().members(id);
        if (jobs.isEmpty()) {
            return RefusalAnswer.of(Refusal.noJob(id));
        }
        var json = withDefinition(turn, id, jobs);
        jobs.forEach(job -> JobJson.addExplanation(
                json, isWorkflow(id, jobs) ? job.step().name() + ": " : "", job, engine, turn.now()));
        return Answer.json(
                200,
                json.put(
                        "frameworkId",
                        engine.frameworkId().map(FrameworkId::value).orElse(null)));
    }

    private static ObjectNode withDefinition(Turn turn, String id, List<Job> jobs) {
        return summary(turn, id, jobs)
                .set(
                        "definition",
                        isWorkflow(id, jobs)
                                ? WorkflowJson.definition(Workflow.of(jobs))
                                : JobWriter.write(jobs.getFirst().definition()));
    }

    static ObjectNode summary(Turn turn, String id, List<Job> jobs) {
        return isWorkflow(id, jobs)
                ? WorkflowJson.summary(Workflow.of(jobs), turn.now())
                : JobJson.summary(jobs.getFirst(), turn.now());
    }

    static boolean isWorkflow(String id, List<Job> jobs) {
        return !jobs.getFirst().id().equals(id);
    }

    Response handleRetry(Call call, String id) {
        if (!call.method().equals("POST")) {
            return Api.method(call, "POST");
        }
        Result<Retries.Selection> selection = call.request().body().length() == 0
                ? new Result.Ok<>(new Retries.Selection.Failed())
                : body(call).flatMap(JobRoutes::selection);
        return switch (selection.flatMap(tasks -> new Retries(engine.state()).retry(id, tasks))) {
            case Result.Refused<Integer> refused -> RefusalAnswer.of(refused.refusal());
            case Result.Ok<Integer> ok ->
                Answer.json(200, JsonText.object().put("id", id).put("retried", ok.value()));
        };
    }

    private static Result<Retries.Selection> selection(JsonNode body) {
        if (body.size() == 1 && body.path("failed").asBoolean()) {
            return new Result.Ok<>(new Retries.Selection.Failed());
        }
        if (body.size() == 1 && body.path("from").isTextual()) {
            return new Result.Ok<>(new Retries.Selection.From(body.path("from").asText()));
        }
        var range = IndexRange.parse(body.path("indices").asText());
        return body.size() == 1 && range.isPresent()
                ? new Result.Ok<>(new Retries.Selection.Indices(range.get()))
                : Result.refused(
                        Kind.MALFORMED,
                        "Specify the tasks to retry: {\"failed\": true} or {\"indices\": \"RANGE\"} with a range such as 7, 0-99 or 10-100:5. A workflow also takes {\"from\": \"STEP\"}.");
    }
}
