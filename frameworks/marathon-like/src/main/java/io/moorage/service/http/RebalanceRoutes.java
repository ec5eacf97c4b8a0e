package io.moorage.service.http;

import static io.moorage.framework.http.Routes.reject;
import static io.moorage.framework.http.Routes.wrongMethod;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.service.engine.Rebalancer;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.rebalance.MovePlan;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.Refusals;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** The extension {@code /v2/rebalance}. It covers the caller's apps and pods, or those in the parameter {@code id}. */
public record RebalanceRoutes(ServiceEngine engine) {
    /** Where node pools name the machines to vacate. Plugins can call only the paths of kinds, and no app has this ID. */
    public static final String VACATE_PATH = SchedulerDescription.WORKLOADS_PATH + "/service/@vacate";

    private static final int ROWS_MAX = 1_000;

    /** Replaces the earlier request of the pools. */
    public Response vacate(Turn turn, Call call) {
        if (turn.caller().confined()) {
            return Answer.message(
                    403, "Cannot vacate machines with a token that is confined to roles. Use 'moor rebalance'.");
        }
        engine.rebalancer()
                .vacate(List.copyOf(engine.view(turn).apps()), Set.copyOf(call.parameters("machine")), turn.now());
        return Answer.json(200, JsonText.object());
    }

    Response handle(Turn turn, Call call) {
        // A misspelled 'id', or 'dryRun', must not move every service.
        if (!Set.of("id", "plan", "view").containsAll(call.request().query().keySet())
                || (call.request().body().length() > 0
                        && !MarathonCall.body(call).equals(JsonText.object()))
                || (call.parameter("plan").isPresent() && !call.method().equals("GET"))) {
            throw reject(
                    Refusals.invalidObject(
                            "/",
                            "Name services with the parameter 'id', and send no fields. For a dry run, use GET with plan=true."));
        }
        var view = engine.view(turn);
        var ids = call.parameters("id");
        var apps = ids.isEmpty()
                ? List.copyOf(view.apps())
                : ids.stream()
                        .map(id -> MarathonCall.appOrPod(view, List.of(id.replaceFirst("^/", ""))))
                        .distinct()
                        .toList();
        switch (call.method()) {
            case "GET" -> {}
            case "POST" -> engine.rebalancer().start(apps, turn.now());
            case "DELETE" -> apps.forEach(app -> engine.rebalancer().cancel(app.id()));
            default -> throw wrongMethod("GET, POST or DELETE");
        }
        var json = status(apps, turn.now());
        if (call.flag("plan", false)) {
            var preview = engine.rebalancer().preview(apps, turn.now());
            if (preview.isEmpty()) {
                return Answer.json(202, json);
            }
            json.set("plan", plan(preview.get()));
        }
        return Answer.json(200, json);
    }

    private ObjectNode status(List<App> apps, Instant now) {
        var rebalancer = engine.rebalancer();
        var json = JsonText.object().put("active", apps.stream().map(App::id).anyMatch(rebalancer::active));
        var moving = json.putArray("moving");
        var failures = json.putArray("failures");
        for (var app : apps) {
            rebalancer
                    .moving(app.id())
                    .forEach(move -> moving.add(
                            row(move.old()).put("to", move.replacement().place().host())));
            rebalancer
                    .failure(app.id(), now)
                    .ifPresent(message -> failures.addObject()
                            .put("workload", app.id().value())
                            .put("service", app.id().value())
                            .put("message", message));
        }
        return json;
    }

    private static ObjectNode plan(Rebalancer.Preview preview) {
        var moves =
                preview.plans().stream().flatMap(plan -> plan.moves().stream()).toList();
        var stays =
                preview.plans().stream().flatMap(plan -> plan.stays().stream()).toList();
        var json = JsonText.object()
                .put("truncated", preview.truncated() || Math.max(moves.size(), stays.size()) > ROWS_MAX);
        moves.stream()
                .limit(ROWS_MAX)
                .map(move -> row(move.instance(), move.reason()).put("to", move.host()))
                .forEach(json.putArray("moves")::add);
        stays.stream()
                .limit(ROWS_MAX)
                .map(stay -> row(stay.instance(), stay.reason()))
                .forEach(json.putArray("stays")::add);
        return json;
    }

    private static ObjectNode row(Instance instance, MovePlan.Reason reason) {
        return row(instance).put("reason", reason.code()).put("message", reason.message());
    }

    private static ObjectNode row(Instance instance) {
        return JsonText.object()
                .put("workload", instance.appId().value())
                .put("service", instance.appId().value())
                .put("taskId", instance.taskId().value())
                .put("host", instance.place().host());
    }
}
