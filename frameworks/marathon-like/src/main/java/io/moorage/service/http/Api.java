package io.moorage.service.http;

import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.service.engine.App;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.TenantView;
import io.moorage.service.model.Refusal;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** Sends each request to its routes. Answers to changes are in the batch of their puts, so they leave after the commit. */
public final class Api {
    public static final List<String> PATH_PREFIXES = List.of("/v2", "/ping");

    private final AppRoutes apps;
    private final PodRoutes pods;
    private final TaskRoutes tasks;
    private final QueueRoutes queue;
    private final GroupRoutes groups;
    private final HistoryRoutes history;
    private final DeploymentRoutes deployments;
    private final InfoRoutes info;
    private final DryRunRoute dryRun;
    private final DefinitionRoutes definitions;
    private final StatusRoutes status;

    /** @param config the plugin's own settings, of which {@code /v2/info} shows some */
    public Api(ServiceEngine engine, Map<String, String> config) {
        apps = new AppRoutes(engine);
        pods = new PodRoutes(engine);
        tasks = new TaskRoutes(engine);
        queue = new QueueRoutes(engine);
        groups = new GroupRoutes(engine);
        history = new HistoryRoutes(engine);
        deployments = new DeploymentRoutes(engine);
        info = new InfoRoutes(engine, config);
        dryRun = new DryRunRoute(engine);
        definitions = new DefinitionRoutes(engine);
        status = new StatusRoutes(engine);
    }

    public Response handle(Turn turn, Request request) {
        var call = Call.of(request);
        var segments = call.segments();
        if (segments.equals(List.of("ping"))) {
            return info.ping(call);
        }
        if (segments.size() < 2 || !segments.get(0).equals("v2")) {
            return unknown(call);
        }
        var rest = segments.subList(2, segments.size());
        return switch (segments.get(1)) {
            case "apps" -> handleApps(turn, call, rest);
            case "pods" -> pods.handle(turn, call, rest);
            case "plugins" ->
                rest.isEmpty() && call.method().equals("GET")
                        ? Answer.json(200, JsonText.object().set("plugins", JsonText.array()))
                        : unknown(call);
            case "tasks" -> tasks.handleAll(turn, call, rest);
            case "queue" -> queue.handle(turn, call, rest);
            case "groups" -> groups.handle(turn, call, rest);
            case "definition" -> definitions.handle(turn, call, rest);
            case "status" -> status.status(turn, call, rest);
            case "instances" -> status.instances(turn, call, rest);
            case "history" -> history.history(turn, call, rest);
            case "rollback" -> history.rollBack(turn, call, rest);
            case "deployments" -> deployments.handle(turn, call, rest);
            case "dry-run" -> rest.isEmpty() ? dryRun.handle(turn, call) : unknown(call);
            case "info" -> rest.isEmpty() && call.method().equals("GET") ? info.info() : unknown(call);
            case "leader" -> rest.isEmpty() ? info.leader(call) : unknown(call);
            default -> unknown(call);
        };
    }

    private Response handleApps(Turn turn, Call call, List<String> path) {
        int size = path.size();
        if (size == 0) {
            return apps.handleAll(turn, call);
        }
        var last = path.get(size - 1);
        if (size >= 2 && last.equals("tasks")) {
            return tasks.handleApp(turn, call, path.subList(0, size - 1));
        }
        if (size >= 3 && path.get(size - 2).equals("tasks")) {
            return tasks.handleOne(turn, call, path.subList(0, size - 2), last);
        }
        if (size >= 2 && last.equals("versions")) {
            return apps.versions(turn, call, path.subList(0, size - 1));
        }
        if (size >= 3 && path.get(size - 2).equals("versions")) {
            return apps.version(turn, call, path.subList(0, size - 2), last);
        }
        if (size >= 2 && last.equals("restart")) {
            return apps.restart(turn, call, path.subList(0, size - 1));
        }
        return last.equals("*") ? apps.below(turn, call, path.subList(0, size - 1)) : apps.handleOne(turn, call, path);
    }

    static Response withAppOrPod(TenantView view, List<String> path, Function<App, Response> then) {
        return AppRoutes.withId(
                path, id -> view.app(id).map(then).orElseGet(() -> MarathonAnswer.refused(Refusal.noApp(id))));
    }

    static Response only(String method, Call call, Supplier<Response> then) {
        return call.method().equals(method) ? then.get() : method(call, method);
    }

    static Response unknown(Call call) {
        return Answer.message(
                404,
                "No such endpoint: %s %s"
                        .formatted(call.method(), call.request().path()));
    }

    static Response method(Call call, String allowed) {
        return Answer.message(
                405,
                "%s is not allowed on %s; use %s"
                        .formatted(call.method(), call.request().path(), allowed));
    }
}
