package io.moorage.batch.http;

import static io.moorage.framework.http.Routes.requireMethod;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.moorage.api.scheduler.Response;
import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.engine.Job;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.util.function.Predicate;

/** Reports a job's progress and direct dependencies. The definition, which can be large, is left out. */
record StatusRoute(BatchEngine engine) {
    private static final int SENTENCES_MAX = 12;
    private static final int RELATED_MAX = 100;

    Response handle(Turn turn, Call call, String id) {
        requireMethod(call, "GET");
        var jobs = JobRoutes.members(engine, id);
        var json = JsonText.object();
        json.set("job", JobRoutes.summary(turn, id, jobs));
        engine.frameworkId().ifPresent(framework -> json.put("frameworkId", framework.value()));
        jobs.stream()
                .flatMap(job -> JobJson.sentences(job, engine, turn.now()).stream()
                        .map(text -> JobRoutes.isWorkflow(id, jobs) ? job.step().name() + ": " + text : text))
                .limit(SENTENCES_MAX)
                .forEach(json.putArray("why")::add);
        var after = jobs.getFirst().definition().after();
        related(json.putArray("upstream"), turn, other -> after.contains(other.id()));
        related(
                json.putArray("downstream"),
                turn,
                other -> other.definition().after().contains(id));
        return Answer.json(200, json);
    }

    private void related(ArrayNode json, Turn turn, Predicate<Job> filter) {
        engine.state()
                .jobs(turn.caller())
                .filter(filter)
                .limit(RELATED_MAX)
                .forEach(job -> json.add(JobJson.summary(job, turn.now())));
    }
}
