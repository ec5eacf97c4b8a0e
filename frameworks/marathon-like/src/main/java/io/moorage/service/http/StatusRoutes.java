package io.moorage.service.http;

import static io.moorage.framework.http.Routes.requireMethod;
import static io.moorage.service.http.MarathonCall.appOrPod;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.Response;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.list.Listing;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The extensions {@code /v2/status/ID} and {@code /v2/instances/ID}, whose responses do not grow with the app or pod. */
record StatusRoutes(ServiceEngine engine) {
    private static final int SENTENCES_MAX = 12;
    private static final String UPTIME = "shortestUptimeMillis";
    private static final List<String> STATUSES =
            List.of("unreachable", "unhealthy", "staging", "starting", "killing", "running", "healthy");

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

    Response instances(Turn turn, Call call, List<String> path) {
        requireMethod(call, "GET");
        var app = appOrPod(engine.view(turn), path);
        return listing(app).respond(call.request(), engine.state().instances(app.id()), one -> row(app, one));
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
            var status = statusOf(instance);
            counts.put(status, counts.path(status).asInt() + 1);
        }
        return json;
    }

    private static Listing<Instance> listing(App app) {
        return new Listing<Instance>("stagedAt", Comparator.comparing(Instance::id))
                .search(one -> List.of(
                        one.taskIds().stream().map(TaskId::value).collect(Collectors.joining(" ")),
                        one.place().host(),
                        one.place().ip(),
                        one.place().ports().toString(),
                        app.matches(one) ? "current" : "old"))
                .status(StatusRoutes::statusOf, STATUSES)
                .sort("id", Instance::id)
                .sort("host", one -> one.place().host())
                .sort("version", Instance::version)
                .sort("stagedAt", Instance::stagedAt);
    }

    private static String statusOf(Instance instance) {
        if (instance.unreachable()) {
            return "unreachable";
        }
        if (instance.stopping()) {
            return "killing";
        }
        if (!instance.running()) {
            return "staging";
        }
        if (instance.works()) {
            return instance.checked() ? "healthy" : "running";
        }
        return instance.healthy().orElse(true) && !instance.serving().noLongerReady() ? "starting" : "unhealthy";
    }

    private static ObjectNode row(App app, Instance instance) {
        var json = JsonText.object()
                .put("id", instance.id())
                .put("status", statusOf(instance))
                .put("agentId", instance.agentId().value())
                .put("host", instance.place().host())
                .put("ip", instance.place().ip())
                .put("version", Timestamps.print(instance.version()))
                .put("outdated", !app.matches(instance))
                .put("stagedAt", Timestamps.print(instance.stagedAt()));
        instance.place().ports().forEach(json.putArray("ports")::add);
        var tasks = json.putArray("tasks");
        instance.taskIds()
                .forEach(task -> tasks.addObject()
                        .put("id", task.value())
                        .put("state", instance.state(task).name()));
        return json;
    }
}
