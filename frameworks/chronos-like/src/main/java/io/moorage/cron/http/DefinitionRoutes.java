package io.moorage.cron.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.Counters;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.JobWriter;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.http.Revision;
import java.util.Map;

/** The extension {@code definition}, which reads and replaces a job without losing its counters or a concurrent change. */
record DefinitionRoutes(CronEngine engine) {

    Response handle(Turn turn, Call call) {
        var access = new JobAccess(engine.state(), turn.caller());
        var method = call.rest().isEmpty() ? "POST" : "GET";
        if (!call.method().equals(method)) {
            return ChronosAnswer.method(call, method);
        }
        if (!call.rest().isEmpty()) {
            return access.withJob(String.join("/", call.rest()), job -> Answer.json(200, describe(job)));
        }
        return DryRunRoute.respond(
                Api.body(call),
                body -> DryRunRoute.respond(
                        DryRunRoute.read(turn, body),
                        given -> access.admit(given, admitted -> store(turn, call, admitted))));
    }

    private Response store(Turn turn, Call call, JobDefinition given) {
        var stored = engine.state().job(given.name());
        var conflict = Revision.conflict(call, given.name().value(), stored.map(DefinitionRoutes::editable));
        if (conflict.isPresent()) {
            return conflict.get();
        }
        if (call.flag("dryRun", false)) {
            return DryRunRoute.respond(
                    engine.commands().preview(turn, given, Map.of()), job -> Answer.json(200, describe(job)));
        }
        var counters = stored.map(job -> job.progress().counters()).orElse(Counters.NONE);
        return ChronosAnswer.done(engine.commands().put(turn, given, counters));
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
