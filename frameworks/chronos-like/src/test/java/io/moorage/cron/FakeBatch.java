package io.moorage.cron;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.testkit.SchedulerHost;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A batch framework that accepts every job, and runs it until the test ends it. */
final class FakeBatch {
    private final SchedulerHost cron;
    private final Map<String, JsonNode> running = new LinkedHashMap<>();
    private final Map<String, ObjectNode> rows = new HashMap<>();

    FakeBatch(SchedulerHost cron) {
        this.cron = cron;
        cron.io().serveKinds(request -> Optional.of(respond(request)));
    }

    /** Returns the definitions of the running jobs. */
    List<JsonNode> running() {
        cron.advance(Duration.ofMillis(10));
        return List.copyOf(running.values());
    }

    /** Ends the running jobs, and waits until the cron framework has polled them. */
    void end(String status, Map<String, String> columns) {
        for (var id : running.keySet()) {
            var row = JsonText.object().put("status", status);
            columns.forEach(row.putObject("details")::put);
            rows.put(id, row);
        }
        running.clear();
        cron.advance(Duration.ofSeconds(2));
    }

    private Response respond(Request request) {
        if (request.query().containsKey("revision")) {
            var job = ((Parsed.Document) JsonText.parse(request.body().toUtf8())).node();
            running.put(job.path("id").asText(), job);
            rows.put(job.path("id").asText(), JsonText.object().put("status", "running"));
        }
        var list = JsonText.object();
        request.query().getOrDefault("id", List.of()).stream()
                .flatMap(id -> Optional.ofNullable(rows.get(id)).stream())
                .forEach(list.putArray("workloads")::add);
        return Answer.json(200, list);
    }
}
