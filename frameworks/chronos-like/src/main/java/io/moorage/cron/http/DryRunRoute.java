package io.moorage.cron.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.JobReader;
import io.moorage.cron.model.JobWriter;
import io.moorage.cron.result.Result;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;

/**
 * Handles {@code POST /v1/scheduler/dry-run}, which validates a job without storing it. This is a separate route
 * because an older master would ignore a query parameter and apply the change.
 */
record DryRunRoute(CronEngine engine) {
    Response handle(Turn turn, Call call) {
        if (!call.method().equals("POST")) {
            return ChronosAnswer.method(call, "POST");
        }
        return respond(Api.body(call), body -> preview(turn, body));
    }

    private Response preview(Turn turn, ObjectNode body) {
        if (!(body.path("job") instanceof ObjectNode job)) {
            return ChronosAnswer.bad("Field 'job' must be a job definition.");
        }
        var pending = new HashMap<JobName, List<JobName>>();
        try {
            body.path("pending")
                    .forEachEntry((name, parents) -> pending.put(
                            new JobName(name),
                            parents.valueStream()
                                    .map(parent -> new JobName(parent.asText()))
                                    .toList()));
        } catch (IllegalArgumentException invalidName) {
            return ChronosAnswer.bad("Field 'pending' must map job names to lists of job names.");
        }
        return respond(
                read(turn, job),
                given -> new JobAccess(engine.state(), turn.caller())
                        .admit(
                                given,
                                definition ->
                                        respond(engine.commands().preview(turn, definition, pending), this::describe)));
    }

    private Response describe(Job job) {
        var json = JsonText.object();
        engine.state().job(job.name()).ifPresent(before -> json.set("before", JobWriter.write(before.definition())));
        json.set("after", JobWriter.write(job.definition()));
        JobJson.writeNextSlots(json, job);
        return Answer.json(200, json);
    }

    static Result<JobDefinition> read(Turn turn, ObjectNode job) {
        return job.path("parents").isEmpty() ? JobReader.readScheduled(job, turn.now()) : JobReader.readDependent(job);
    }

    static <T> Response respond(Result<T> result, Function<T, Response> onSuccess) {
        return switch (result) {
            case Result.Ok<T> ok -> onSuccess.apply(ok.value());
            case Result.Refused<T> refused -> ChronosAnswer.bad(refused.sentence());
        };
    }
}
