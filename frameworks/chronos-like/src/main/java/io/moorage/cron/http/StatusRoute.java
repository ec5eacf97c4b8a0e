package io.moorage.cron.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.JobName;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.http.Revision;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;

/** The extension {@code status/NAME}: a job's runs and nearest dependencies, in a response of bounded size. */
record StatusRoute(CronEngine engine) {
    private static final int SENTENCES_MAX = 12;
    private static final int RUNNING_MAX = 100;
    private static final int NODES_MAX = 100;

    Response handle(Turn turn, Call call) {
        return Answer.json(200, status(turn, new JobAccess(engine.state(), turn.caller()).job(call)));
    }

    private ObjectNode status(Turn turn, Job job) {
        var json = JobJson.explained(job, engine, turn).withObjectProperty(JobJson.EXPLAIN);
        truncate(json, "sentences", SENTENCES_MAX);
        truncate(json, "running", RUNNING_MAX);
        job.progress().counters().write(json);
        json.put("name", job.name().value())
                .put("revision", Revision.of(DefinitionRoutes.editable(job)))
                .put("disabled", job.disabled())
                .put("scheduled", job.parents().isEmpty())
                .put("active", engine.state().instances(job.name()).size())
                .put("queued", engine.state().runs(job.name()).size());
        writeGraph(json, turn, job);
        return json;
    }

    private static void truncate(ObjectNode json, String field, int max) {
        var kept = json.path(field).valueStream().limit(max).toList();
        json.putArray(field).addAll(kept);
    }

    private void writeGraph(ObjectNode json, Turn turn, Job job) {
        var found = connected(turn, job);
        var shown = found.stream().limit(NODES_MAX).toList();
        var names = shown.stream().map(Job::name).collect(Collectors.toSet());
        var nodes = json.put("graphTruncated", found.size() > NODES_MAX).putArray("graph");
        for (var one : shown) {
            var node = nodes.addObject()
                    .put("name", one.name().value())
                    .put("disabled", one.disabled())
                    .put("status", SummaryJson.status(one))
                    .put("state", SummaryJson.condition(one, engine.state()));
            one.parents().stream().filter(names::contains).map(JobName::value).forEach(node.putArray("parents")::add);
        }
    }

    /** Returns the caller's jobs that are connected to this job, nearest first, stopping once there are too many. */
    private List<Job> connected(Turn turn, Job job) {
        var found = new ArrayList<>(List.of(job));
        var seen = new HashSet<>(List.of(job.name()));
        for (int i = 0; i < found.size() && found.size() <= NODES_MAX; i++) {
            var next = found.get(i);
            var neighbours = new ArrayList<>(next.parents());
            engine.state().children(next.name()).forEach(child -> neighbours.add(child.name()));
            for (var name : neighbours) {
                if (seen.add(name)) {
                    engine.state().job(turn.caller(), name).ifPresent(found::add);
                }
            }
        }
        return found;
    }
}
