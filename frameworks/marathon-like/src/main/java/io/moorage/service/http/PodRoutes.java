package io.moorage.service.http;

import static io.moorage.framework.http.Routes.reject;
import static io.moorage.framework.http.Routes.require;
import static io.moorage.framework.http.Routes.requireMethod;
import static io.moorage.framework.http.Routes.unknownEndpoint;
import static io.moorage.framework.http.Routes.wrongMethod;
import static io.moorage.service.http.MarathonCall.appId;
import static io.moorage.service.http.MarathonCall.body;
import static io.moorage.service.http.MarathonCall.force;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.scheduler.Response;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.model.AppId;
import io.moorage.service.model.PodReader;
import io.moorage.service.model.Refusals;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.LazyJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The routes of {@code /v2/pods}. A subresource follows the pod's ID after two colons. */
record PodRoutes(ServiceEngine engine) {
    Response handle(Turn turn, Call call, List<String> path) {
        if (path.isEmpty()) {
            return switch (call.method()) {
                case "HEAD" -> Answer.empty(200);
                case "GET" -> list(turn, AppJson::definition);
                case "POST" -> store(turn, call, Optional.empty());
                default -> throw wrongMethod("GET, HEAD or POST");
            };
        }
        if (path.equals(List.of("::status"))) {
            requireMethod(call, "GET");
            return list(turn, pod -> new PodStatusJson(engine, turn, pod).status());
        }
        var parts = String.join("/", path).split("::", 2);
        var id = appId(List.of(parts[0]));
        if (parts.length == 1 && call.method().equals("PUT")) {
            return store(turn, call, Optional.of(id));
        }
        return engine.view(turn)
                .app(id, true)
                .map(pod -> parts.length == 1 ? one(turn, call, pod) : subresource(turn, call, pod, parts[1]))
                .orElseGet(() -> Answer.message(404, "Pod '%s' does not exist".formatted(id)));
    }

    private Response list(Turn turn, Function<App, ObjectNode> writer) {
        var list = JsonText.array();
        engine.view(turn).apps(true).forEach(pod -> list.add(LazyJson.of(() -> writer.apply(pod))));
        return Answer.json(200, list);
    }

    private Response store(Turn turn, Call call, Optional<AppId> pathId) {
        var body = body(call);
        var named = AppId.parse(body.path("id").asText(""));
        if (pathId.isPresent() && named.isPresent() && !named.equals(pathId)) {
            return Answer.message(
                    400, "The ID '%s' must match '%s' in the request path.".formatted(named.get(), pathId.get()));
        }
        var existing = named.flatMap(engine.view(turn)::app);
        if (pathId.isEmpty() && existing.isPresent()) {
            throw reject(Refusals.taken(existing.get().definition()));
        }
        var pod = require(PodReader.read(body, pathId));
        var deploymentId =
                require(engine.commands().put(turn, pod, force(call))).deploymentId();
        var json = AppJson.definition(engine.state().app(pod.id()).orElseThrow());
        return pathId.isEmpty()
                ? MarathonAnswer.created(json, deploymentId, "/v2/pods" + pod.id())
                : Answer.json(200, json, Map.of(MarathonAnswer.DEPLOYMENT_HEADER, deploymentId));
    }

    private Response one(Turn turn, Call call, App pod) {
        return switch (call.method()) {
            case "GET" -> Answer.json(200, AppJson.definition(pod));
            case "DELETE" -> {
                var change = require(engine.commands()
                        .delete(
                                turn,
                                pod.id(),
                                force(call),
                                MarathonCall.wipe(call, engine.state().defaults())));
                yield new Response(202, Map.of(MarathonAnswer.DEPLOYMENT_HEADER, change.deploymentId()), Blob.EMPTY);
            }
            default -> throw wrongMethod("GET, PUT or DELETE");
        };
    }

    private Response subresource(Turn turn, Call call, App pod, String path) {
        var parts = path.split("/", 2);
        if (parts.length == 2 && !Set.of("versions", "instances").contains(parts[0])) {
            throw unknownEndpoint();
        }
        return switch (parts[0]) {
            case "status" -> {
                requireMethod(call, "GET");
                yield Answer.json(200, new PodStatusJson(engine, turn, pod).status());
            }
            case "restart" -> {
                requireMethod(call, "POST");
                yield MarathonAnswer.changed(engine.commands().restart(turn, pod.id(), force(call)));
            }
            case "versions" -> {
                requireMethod(call, "GET");
                yield parts.length == 1 ? versions(pod) : version(turn, pod, parts[1]);
            }
            case "instances" -> {
                requireMethod(call, "DELETE");
                yield parts.length == 1 ? killListed(turn, call, pod, body(call)) : killOne(turn, call, pod, parts[1]);
            }
            default -> throw unknownEndpoint();
        };
    }

    private Response versions(App pod) {
        return Answer.json(
                200, MarathonAnswer.versions(engine.state().versions(pod.id()).reversed()));
    }

    private Response version(Turn turn, App pod, String version) {
        return engine.view(turn)
                .version(pod.id(), version)
                .map(found -> Answer.json(200, AppJson.definition(found)))
                .orElseGet(() ->
                        Answer.message(404, "Pod '%s' does not exist in version '%.60s'".formatted(pod.id(), version)));
    }

    private Response killOne(Turn turn, Call call, App pod, String id) {
        var killed = kill(turn, call, pod, Set.of(id));
        return killed.isEmpty()
                ? Answer.message(404, "Task '%.255s' does not exist".formatted(id))
                : Answer.json(200, killed.get(0));
    }

    private Response killListed(Turn turn, Call call, App pod, JsonNode body) {
        int max = TaskRoutes.KILLS_MAX / pod.definition().tasks().size();
        if (!body.isArray() || body.size() > max || !body.valueStream().allMatch(JsonNode::isTextual)) {
            return Answer.message(400, "The body must be a list of up to %d instance IDs.".formatted(max));
        }
        return Answer.json(
                200,
                kill(turn, call, pod, body.valueStream().map(JsonNode::asText).collect(Collectors.toSet())));
    }

    private ArrayNode kill(Turn turn, Call call, App pod, Set<String> ids) {
        var chosen = engine.state().instances(pod.id()).stream()
                .filter(instance -> ids.contains(instance.id()))
                .toList();
        engine.commands().kill(turn, chosen);
        if (call.flag("wipe", false)) {
            engine.commands().wipe(chosen);
        }
        return JsonText.array()
                .addAll(chosen.stream()
                        .map(new PodStatusJson(engine, turn, pod)::instance)
                        .toList());
    }
}
