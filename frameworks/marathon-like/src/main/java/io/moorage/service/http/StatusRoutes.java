package io.moorage.service.http;

import static io.moorage.framework.http.Routes.requireMethod;
import static io.moorage.service.http.MarathonCall.appOrPod;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The extension {@code /v2/status/ID}, whose response does not grow with the app or pod. */
record StatusRoutes(ServiceEngine engine) {
    private static final int SENTENCES_MAX = 12;
    private static final String UPTIME = "shortestUptimeMillis";

    Response status(Turn turn, Call call, List<String> path) {
        requireMethod(call, "GET");
        var app = appOrPod(engine.view(turn), path);
        var json = summary(app, turn.now());
        long working = engine.state().instances(app.id()).stream()
                .filter(Instance::works)
                .count();
        if (!AppJson.embeds(call, ProgressJson.EMBED)) {
            json.remove(UPTIME);
        } else if (working < engine.desired(app)) {
            json.put(UPTIME, 0);
        }
        return Answer.json(200, json);
    }

    private ObjectNode summary(App app, Instant now) {
        var definition = app.definition();
        var explanation = engine.explain(app, now);
        var json = ExplainJson.write(explanation, Map.of());
        ProgressJson.explain(json, engine, app, now);
        json.remove(List.of("agents", "outdatedTasks"));
        explanation.sentences().stream().limit(SENTENCES_MAX).forEach(json.putArray("sentences")::add);
        json.put("id", app.id().value())
                .put("kind", definition.isPod() ? PodKind.NAME : "service")
                .put("role", definition.roles().role().value())
                .put("version", Timestamps.print(app.version()))
                .put("instances", engine.desired(app))
                .put("everyAgent", definition.everyAgent())
                .put("persistent", definition.resident());
        engine.frameworkId().ifPresent(id -> json.put("frameworkId", id.value()));
        definition.autoscale().ifPresent(autoscale -> autoscale.write(json));
        var current = json.putObject("current");
        var outdated = json.putObject("outdated");
        for (var instance : engine.state().instances(app.id())) {
            var counts = app.matches(instance) ? current : outdated;
            var status = InstanceTab.statusOf(instance);
            counts.put(status, counts.path(status).asInt() + 1);
        }
        return json;
    }
}
