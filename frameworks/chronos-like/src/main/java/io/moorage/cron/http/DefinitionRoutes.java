package io.moorage.cron.http;

import static io.moorage.framework.http.Routes.reject;
import static io.moorage.framework.http.Routes.require;
import static io.moorage.framework.http.Routes.requireMethod;
import static io.moorage.framework.http.Routes.unknownEndpoint;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.Counters;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.JobReader;
import io.moorage.cron.model.JobWriter;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.http.Revision;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.spec.SharedFields;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The extensions {@code definition} and {@code dry-run}, with which clients edit and validate jobs. */
record DefinitionRoutes(CronEngine engine) {
    /** Reads or replaces a job without losing its counters or a concurrent change. */
    Response handle(Turn turn, Call call) {
        requireMethod(call, call.rest().isEmpty() ? "POST" : "GET");
        return call.rest().isEmpty()
                ? store(turn, call, admit(turn, inChronosSyntax(require(Api.body(call)))))
                : Answer.json(200, describe(new JobAccess(engine.state(), turn.caller()).job(call)));
    }

    /** Only a definition that names its kind has the {@link SharedFields}, because imported ones must keep their meaning. */
    static ObjectNode inChronosSyntax(ObjectNode job) {
        if (!job.path("kind").asText().equals("cron")) {
            return job;
        }
        SharedFields.problem(job).ifPresent(problem -> {
            throw reject(Kind.INVALID, problem);
        });
        return SharedFields.toChronos(job);
    }

    private Response store(Turn turn, Call call, JobDefinition given) {
        var stored = engine.state().job(given.name());
        var conflict = Revision.conflict(call, given.name().value(), stored.map(DefinitionRoutes::editable));
        if (conflict.isPresent()) {
            return conflict.get();
        }
        if (call.flag("dryRun", false)) {
            return Answer.json(200, describe(require(engine.commands().preview(turn, given, Map.of()))));
        }
        var counters = stored.map(job -> job.progress().counters()).orElse(Counters.NONE);
        return ChronosAnswer.done(engine.commands().put(turn, given, counters));
    }

    /** Validates a job. */
    Response dryRun(Turn turn, Call call) {
        if (!call.rest().isEmpty()) {
            throw unknownEndpoint();
        }
        requireMethod(call, "POST");
        var body = require(Api.body(call));
        if (!(body.path("job") instanceof ObjectNode given)) {
            return ChronosAnswer.bad("Field 'job' must be a job definition.");
        }
        var pending = readPending(body.path("pending"));
        var job = require(engine.commands().preview(turn, admit(turn, given), pending));
        var json = JsonText.object();
        engine.state().job(job.name()).ifPresent(before -> json.set("before", JobWriter.write(before.definition())));
        json.set("after", JobWriter.write(job.definition()));
        JobJson.writeNextSlots(json, job);
        return Answer.json(200, json);
    }

    private static Map<JobName, List<JobName>> readPending(JsonNode json) {
        var pending = new HashMap<JobName, List<JobName>>();
        try {
            json.forEachEntry((name, parents) -> pending.put(
                    new JobName(name),
                    parents.valueStream()
                            .map(parent -> new JobName(parent.asText()))
                            .toList()));
        } catch (IllegalArgumentException invalidName) {
            throw reject(Kind.MALFORMED, "Field 'pending' must map job names to lists of job names.");
        }
        return pending;
    }

    JobDefinition admit(Turn turn, ObjectNode job) {
        return new JobAccess(engine.state(), turn.caller()).admit(turn, job, () -> read(turn, job));
    }

    static Result<JobDefinition> read(Turn turn, ObjectNode job) {
        return job.path("parents").isEmpty() ? JobReader.readScheduled(job, turn.now()) : JobReader.readDependent(job);
    }

    private static ObjectNode describe(Job job) {
        var json = Revision.describe(editable(job));
        JobJson.writeNextSlots(json, job);
        return json;
    }

    /** Returns the definition without {@code uris}, which repeats {@code fetch}. */
    static ObjectNode editable(Job job) {
        return JobWriter.write(job.definition()).without("uris");
    }
}
