package io.moorage.service.http;

import static io.moorage.framework.http.Routes.unknownEndpoint;

import io.moorage.api.scheduler.Response;
import io.moorage.framework.http.HttpApi;
import io.moorage.framework.model.Refusal;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.util.List;
import java.util.Map;

/** Marathon's API and its extensions. */
public final class Api extends HttpApi {
    public static final List<String> PATH_PREFIXES = List.of("/v2", "/ping");

    private final AppRoutes apps;
    private final PodRoutes pods;
    private final TaskRoutes tasks;
    private final QueueRoutes queue;
    private final GroupRoutes groups;
    private final HistoryRoutes history;
    private final DeploymentRoutes deployments;
    private final InfoRoutes info;
    private final DefinitionRoutes definitions;
    private final StatusRoutes status;
    private final RebalanceRoutes rebalance;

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
        definitions = new DefinitionRoutes(engine);
        status = new StatusRoutes(engine);
        rebalance = new RebalanceRoutes(engine);
    }

    @Override
    protected Response route(Turn turn, Call call) {
        var segments = call.segments();
        if (segments.equals(List.of("ping"))) {
            return info.ping(call);
        }
        if (segments.size() < 2 || !segments.get(0).equals("v2")) {
            throw unknownEndpoint();
        }
        var rest = segments.subList(2, segments.size());
        return switch (segments.get(1)) {
            case "apps" -> handleApps(turn, call, rest);
            case "pods" -> pods.handle(turn, call, rest);
            case "tasks" -> tasks.handleAll(turn, call, rest);
            case "queue" -> queue.handle(turn, call, rest);
            case "groups" -> groups.handle(turn, call, rest);
            case "definition" -> definitions.handle(turn, call, rest);
            case "status" -> status.status(turn, call, rest);
            case "history" -> history.history(turn, call, rest);
            case "rollback" -> history.rollBack(turn, call, rest);
            case "deployments" -> deployments.handle(turn, call, rest);
            default -> handleSingle(turn, call, String.join("/", call.rest()));
        };
    }

    /** Serves the resources that have nothing below them. */
    private Response handleSingle(Turn turn, Call call, String resource) {
        boolean get = call.method().equals("GET");
        return switch (resource) {
            case "dry-run" -> definitions.dryRun(turn, call);
            case "rebalance" -> rebalance.handle(turn, call);
            case "leader" -> info.leader(call);
            case String name when get && name.equals("info") -> info.info();
            case String name
            when get && name.equals("plugins") ->
                Answer.json(200, JsonText.object().set("plugins", JsonText.array()));
            default -> throw unknownEndpoint();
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

    @Override
    protected String unknownEndpointMessage(Call call) {
        return "No such endpoint: %s %s".formatted(call.method(), call.path());
    }

    @Override
    protected String wrongMethodMessage(Call call, String allowed) {
        return "%s is not allowed on %s; use %s".formatted(call.method(), call.path(), allowed);
    }

    @Override
    protected Response errorResponse(Refusal refusal) {
        return MarathonAnswer.refused(refusal);
    }
}
