package io.moorage.service.http;

import static io.moorage.framework.http.Routes.reject;
import static io.moorage.framework.http.Routes.requireMethod;
import static io.moorage.framework.http.Routes.unknownEndpoint;
import static io.moorage.framework.http.Routes.wrongMethod;
import static io.moorage.service.http.MarathonCall.app;
import static io.moorage.service.http.MarathonCall.appId;
import static io.moorage.service.http.MarathonCall.body;
import static io.moorage.service.http.MarathonCall.force;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.Response;
import io.moorage.service.discovery.EndpointLines;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import io.moorage.service.model.Refusals;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** {@code /v2/tasks} and the tasks below an app. */
record TaskRoutes(ServiceEngine engine) {
    private static final int IDS_MAX = 10_000;
    /** That one request ends, for it is answered once all of them are told to. */
    static final int KILLS_MAX = 1_000;

    Response handleAll(Turn turn, Call call, List<String> rest) {
        if (!rest.isEmpty() && !rest.equals(List.of("delete"))) {
            throw unknownEndpoint();
        }
        requireMethod(call, rest.isEmpty() ? "GET" : "POST");
        return rest.isEmpty() ? list(turn, call) : deleteSome(turn, call, body(call));
    }

    private Response list(Turn turn, Call call) {
        if (wantsText(call)) {
            return text(call, engine.view(turn).apps(false));
        }
        var states = new ArrayList<>(call.parameters("status"));
        states.addAll(call.parameters("status[]"));
        var wanted = Set.copyOf(states);
        return tasks(engine.view(turn).instances().stream()
                .filter(i -> !i.isPod())
                .filter(i -> wanted.isEmpty() || wanted.contains(status(i)))
                .toList());
    }

    /** JSON wins if the client accepts both, as many HTTP libraries do by default. */
    private static boolean wantsText(Call call) {
        var accept = call.request().headers().getOrDefault("accept", "").toLowerCase(Locale.ROOT);
        return accept.contains("text/plain") && !accept.contains("application/json");
    }

    private Response text(Call call, List<App> apps) {
        var networks = call.parameter("containerNetworks").orElse("").split(",", -1);
        return Answer.text(200, EndpointLines.write(engine.state(), apps, Set.copyOf(List.of(networks))));
    }

    private static String status(Instance instance) {
        return switch (instance.condition()) {
            case RUNNING -> "running";
            case STAGING, STARTING -> "staging";
            case UNREACHABLE -> "";
        };
    }

    Response handleApp(Turn turn, Call call, List<String> path) {
        if (path.getLast().equals("*") && call.method().equals("GET")) {
            var prefix = ("/" + String.join("/", path)).replaceFirst("\\*$", "");
            if (wantsText(call)) {
                return text(
                        call,
                        engine.view(turn).apps(false).stream()
                                .filter(app -> app.id().value().startsWith(prefix))
                                .toList());
            }
            return tasks(engine.view(turn).instances().stream()
                    .filter(i -> !i.isPod() && i.appId().value().startsWith(prefix))
                    .toList());
        }
        var id = appId(path);
        var app = app(engine.view(turn), id);
        var instances = engine.state().instances(id);
        return switch (call.method()) {
            case "GET" -> wantsText(call) ? text(call, List.of(app)) : tasks(instances);
            case "DELETE" -> {
                var host = call.parameter("host");
                var chosen = instances.stream()
                        .filter(i ->
                                host.isEmpty() || host.get().equals(i.place().host()))
                        .toList();
                var response = delete(turn, call, chosen, tasksBody(chosen));
                if (response.status() == 200 && call.flag("wipe", false)) {
                    engine.commands().wipeIdle(id, host);
                }
                yield response;
            }
            default -> throw wrongMethod("GET or DELETE");
        };
    }

    Response handleOne(Turn turn, Call call, List<String> path, String taskId) {
        var id = appId(path);
        requireMethod(call, "DELETE");
        var app = app(engine.view(turn), id);
        return find(taskId)
                .filter(i -> i.appId().equals(app.id()))
                .map(i -> delete(turn, call, List.of(i), taskBody(i)))
                .orElseGet(() -> Answer.message(404, "Task '%.255s' does not exist".formatted(taskId)));
    }

    private JsonNode taskBody(Instance instance) {
        return JsonText.object()
                .set("task", TaskJson.task(instance, engine.state().app(instance.appId())));
    }

    private Response deleteSome(Turn turn, Call call, JsonNode body) {
        var ids = body.path("ids");
        if (!ids.isArray() || ids.size() > IDS_MAX) {
            throw reject(Refusals.invalidJson("/ids", "error.expected.jsarray"));
        }
        var chosen = new ArrayList<Instance>();
        for (var id : ids) {
            if (!id.isTextual() || AppId.ofTask(id.textValue()).isEmpty()) {
                return Answer.message(
                        400, "Invalid task ID '%.255s'; use the IDs listed by /v2/tasks".formatted(id.asText()));
            }
            find(id.textValue())
                    .filter(i -> engine.view(turn).ownsId(i.appId()) && !i.isPod() && !chosen.contains(i))
                    .ifPresent(chosen::add);
        }
        return delete(turn, call, chosen, tasksBody(chosen));
    }

    private Response delete(Turn turn, Call call, Collection<Instance> instances, JsonNode body) {
        if (instances.size() > KILLS_MAX) {
            return Answer.message(
                    422,
                    "Cannot kill %d tasks in one request (limit %d). Specify fewer tasks, or restart or scale the app."
                            .formatted(instances.size(), KILLS_MAX));
        }
        boolean scale = call.flag("scale", false);
        if (scale && call.flag("wipe", false)) {
            return Answer.message(400, "You cannot use scale and wipe at the same time.");
        }
        if (scale) {
            return MarathonAnswer.changed(engine.commands().killAndScale(turn, instances, force(call)));
        }
        engine.commands().kill(turn, instances);
        if (call.flag("wipe", false)) {
            engine.commands().wipe(instances);
        }
        return Answer.json(200, body);
    }

    private Optional<Instance> find(String taskId) {
        try {
            return engine.state().instance(new TaskId(taskId));
        } catch (IllegalArgumentException e) { // a text that no task id can be names no task
            return Optional.empty();
        }
    }

    private Response tasks(Collection<Instance> instances) {
        return Answer.json(200, tasksBody(instances));
    }

    private JsonNode tasksBody(Collection<Instance> instances) {
        var body = JsonText.object();
        var tasks = body.putArray("tasks");
        instances.forEach(i -> tasks.add(TaskJson.task(i, engine.state().app(i.appId()))));
        return body;
    }
}
