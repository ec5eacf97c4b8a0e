package io.moorage.batch.http;

import static io.moorage.framework.http.Routes.reject;
import static io.moorage.framework.http.Routes.require;
import static io.moorage.framework.http.Routes.requireMethod;
import static io.moorage.framework.http.Routes.wrongMethod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FrameworkId;
import io.moorage.api.VolumeWriter;
import io.moorage.api.scheduler.Response;
import io.moorage.api.volume.VolumeClaim.Submission;
import io.moorage.api.volume.VolumeUse;
import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.engine.Commands;
import io.moorage.batch.engine.Job;
import io.moorage.batch.engine.JobClaims;
import io.moorage.batch.engine.Retries;
import io.moorage.batch.engine.Workflow;
import io.moorage.batch.model.IndexRange;
import io.moorage.batch.model.JobWriter;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.workload.Turn;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.mount.VolumeUses;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Jobs, all and one, and trying again. */
record JobRoutes(BatchEngine engine) {

    Response handleAll(Turn turn, Call call) {
        return switch (call.method()) {
            case "GET" -> list(turn, call.flag("jobs", true));
            case "POST" -> create(turn, call, body(call), Optional.empty(), call.flag("idempotent", false));
            default -> throw wrongMethod("GET or POST");
        };
    }

    private Response list(Turn turn, boolean withJobs) {
        var body = JsonText.object()
                .put("frameworkId", engine.frameworkId().map(id -> id.value()).orElse(null));
        var jobs = body.putArray("jobs");
        if (!withJobs) {
            return Answer.json(200, body);
        }
        engine.state()
                .jobs(turn.caller())
                .map(Job::submissionId)
                .distinct()
                .forEach(id -> jobs.add(summary(turn, id, engine.state().members(id))));
        if (!turn.caller().confined()) {
            engine.state()
                    .quarantine()
                    .errors()
                    .forEach((key, error) ->
                            body.withObjectProperty("unreadableRecords").put(key, error));
        }
        return Answer.json(200, body);
    }

    /** With {@code idempotent}, a repeated request gets the job that the first one created. */
    Response create(Turn turn, Call call, JsonNode definition, Optional<String> runOf, boolean idempotent) {
        var earlier = idempotent ? engine.commands().createdBy(turn, definition) : Optional.<List<Job>>empty();
        if (earlier.isPresent()) {
            return Answer.json(
                    200,
                    withDefinition(turn, definition.path("id").asText(), earlier.get())
                            .put("created", false));
        }
        boolean dryRun = call.flag("dryRun", false);
        var submission = runOf.map(stored ->
                Submission.asRunOf(VolumeWriter.name(definition.path("kind").asText(), stored)));
        var uses = submission.isPresent() ? VolumeUses.of(definition) : List.<VolumeUse>of();
        turn.volumes().rejection(uses, submission).ifPresent(message -> {
            throw reject(Kind.CONFLICT, message);
        });
        var caller = runOf.isPresent() ? turn.caller().keepingConfinement() : turn.caller();
        var jobs = require(engine.commands().create(turn, caller, definition, !dryRun));
        var id = jobs.getFirst().submissionId();
        if (!dryRun && !uses.isEmpty()) {
            turn.volumes().claims().submitted(id, submission.orElseThrow());
            turn.volumes().claims().remember(id, submission.orElseThrow());
        }
        var json = withDefinition(turn, id, jobs);
        return dryRun ? Answer.json(200, json) : Answer.json(201, json, Map.of("Location", Api.PATH + "/" + id));
    }

    private Response correct(Turn turn, Call call, String id) {
        var correction = require(engine.commands().correct(turn, id, body(call), !call.flag("dryRun", false)));
        var json = summary(turn, id, members(engine, id));
        json.set("definition", JobWriter.writeWorkflow(id, correction.definitions()));
        correction.steps().forEach(json.putArray("corrected")::add);
        return Answer.json(200, json);
    }

    static JsonNode body(Call call) {
        return switch (call.body()) {
            case Parsed.Document(var json)
            when FieldTable.selects(json) ->
                throw reject(
                        Kind.INVALID,
                        "This route takes the older syntax. Submit a definition with 'moorage: 1' with 'moor run', or to PUT /moorage/v1/workloads/batch.");
            case Parsed.Document document -> document.node();
            case Parsed.Malformed malformed -> throw reject(Kind.MALFORMED, malformed.sentence());
        };
    }

    /** Returns a job or the steps of a workflow, and rejects the request if the ID is unknown. */
    static List<Job> members(BatchEngine engine, String id) {
        var jobs = engine.state().members(id);
        if (jobs.isEmpty()) {
            throw reject(Commands.noJob(id));
        }
        return jobs;
    }

    Response handleOne(Turn turn, Call call, String id) {
        return switch (call.method()) {
            case "GET" -> Answer.json(200, whole(turn, id));
            case "PUT" -> correct(turn, call, id);
            case "DELETE" -> {
                engine.commands().remove(turn, id).ifPresent(refusal -> {
                    throw reject(refusal);
                });
                yield Answer.json(200, JsonText.object().put("id", id).put("state", "removing"));
            }
            default -> throw wrongMethod("GET, PUT or DELETE");
        };
    }

    ObjectNode whole(Turn turn, String id) {
        var jobs = members(engine, id);
        var json = withDefinition(turn, id, jobs);
        jobs.forEach(job -> JobJson.addExplanation(
                json, isWorkflow(id, jobs) ? job.step().name() + ": " : "", job, engine, turn.now()));
        return json.put(
                "frameworkId", engine.frameworkId().map(FrameworkId::value).orElse(null));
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

    Response renewLease(Turn turn, Call call, String id) {
        requireMethod(call, "POST");
        var job = members(engine, id).getFirst();
        var seconds = job.definition()
                .options()
                .leaseSeconds()
                .orElseThrow(() -> reject(Kind.CONFLICT, "Job '%s' has no lease.".formatted(id)));
        engine.leases().renew(turn, job);
        return Answer.json(200, JsonText.object().put("id", id).put("leaseSeconds", seconds));
    }

    Response stop(Call call, String id) {
        requireMethod(call, "POST");
        engine.commands().stop(id).ifPresent(refusal -> {
            throw reject(refusal);
        });
        return Answer.message(202, "Stopping job '%s'.".formatted(id));
    }

    Response handleRetry(Turn turn, Call call, String id) {
        requireMethod(call, "POST");
        var tasks = call.request().body().length() == 0 ? new Retries.Selection.Failed() : selection(body(call));
        return Answer.json(200, JsonText.object().put("id", id).put("retried", retry(turn, id, tasks)));
    }

    /** Returns the number of tasks that run again. */
    int retry(Turn turn, String id, Retries.Selection tasks) {
        var jobs = members(engine, id);
        var submission = turn.volumes().claims().remembered(jobs.getFirst().submissionId());
        turn.volumes().rejection(JobClaims.of(jobs.stream()), submission).ifPresent(message -> {
            throw reject(
                    Kind.CONFLICT,
                    submission.isPresent()
                            ? message
                            : message + " If they have shared it before, repeat the job's 'moor run', and then retry.");
        });
        return require(new Retries(engine.state()).retry(id, tasks));
    }

    static Retries.Selection selection(JsonNode body) {
        if (body.size() == 1 && body.path("failed").asBoolean()) {
            return new Retries.Selection.Failed();
        }
        if (body.size() == 1 && body.path("from").isTextual()) {
            return new Retries.Selection.From(body.path("from").asText());
        }
        var range = IndexRange.parse(body.path("indices").asText());
        if (body.size() == 1 && range.isPresent()) {
            return new Retries.Selection.Indices(range.get());
        }
        throw reject(
                Kind.MALFORMED,
                "Specify the tasks to retry: {\"failed\": true} or {\"indices\": \"RANGE\"} with a range such as 7, 0-99 or 10-100:5. A workflow also takes {\"from\": \"STEP\"}.");
    }
}
