package io.moorage.service.http;

import static io.moorage.service.http.Api.only;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.scheduler.Response;
import io.moorage.service.engine.App;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.model.AppId;
import io.moorage.service.model.PodReader;
import io.moorage.service.model.Refusal;
import io.moorage.service.model.Result;
import io.moorage.service.model.Timestamps;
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
                case "POST" -> AppRoutes.withBody(call, body -> store(turn, call, body, Optional.empty()));
                default -> Api.method(call, "GET, HEAD or POST");
            };
        }
        if (path.equals(List.of("::status"))) {
            return only("GET", call, () -> list(turn, pod -> new PodStatusJson(engine, turn, pod).status()));
        }
        var parts = String.join("/", path).split("::", 2);
        return AppRoutes.withId(List.of(parts[0]), id -> {
            if (parts.length == 1 && call.method().equals("PUT")) {
                return AppRoutes.withBody(call, body -> store(turn, call, body, Optional.of(id)));
            }
            return engine.view(turn)
                    .app(id, true)
                    .map(pod -> parts.length == 1 ? one(turn, call, pod) : subresource(turn, call, pod, parts[1]))
                    .orElseGet(() -> Answer.message(404, "Pod '%s' does not exist".formatted(id)));
        });
    }

    private Response list(Turn turn, Function<App, ObjectNode> writer) {
        var list = JsonText.array();
        engine.view(turn).apps(true).forEach(pod -> list.add(LazyJson.of(() -> writer.apply(pod))));
        return Answer.json(200, list);
    }

    private Response store(Turn turn, Call call, JsonNode body, Optional<AppId> pathId) {
        var named = AppId.parse(body.path("id").asText(""));
        if (pathId.isPresent() && named.isPresent() && !named.equals(pathId)) {
            return Answer.message(
                    400, "The ID '%s' must match '%s' in the request path.".formatted(named.get(), pathId.get()));
        }
        var existing = named.flatMap(engine.view(turn)::app);
        if (pathId.isEmpty() && existing.isPresent()) {
            return MarathonAnswer.refused(Refusal.taken(existing.get().definition()));
        }
        return ifOk(
                PodReader.read(body, pathId),
                pod -> ifOk(engine.commands().put(turn, pod, call.flag("force", false)), change -> {
                    var json = AppJson.definition(engine.state().app(pod.id()).orElseThrow());
                    return pathId.isEmpty()
                            ? MarathonAnswer.created(json, change.deploymentId(), "/v2/pods" + pod.id())
                            : Answer.json(200, json, Map.of(MarathonAnswer.DEPLOYMENT_HEADER, change.deploymentId()));
                }));
    }

    private Response one(Turn turn, Call call, App pod) {
        return switch (call.method()) {
            case "GET" -> Answer.json(200, AppJson.definition(pod));
            case "DELETE" ->
                ifOk(
                        engine.commands().delete(turn, pod.id(), call.flag("force", false), call.flag("wipe", false)),
                        change -> new Response(
                                202, Map.of(MarathonAnswer.DEPLOYMENT_HEADER, change.deploymentId()), Blob.EMPTY));
            default -> Api.method(call, "GET, PUT or DELETE");
        };
    }

    private Response subresource(Turn turn, Call call, App pod, String path) {
        var parts = path.split("/", 2);
        return switch (parts.length == 1 ? path : parts[0] + "/") {
            case "status" -> only("GET", call, () -> Answer.json(200, new PodStatusJson(engine, turn, pod).status()));
            case "restart" ->
                only(
                        "POST",
                        call,
                        () -> AppRoutes.change(engine.commands().restart(turn, pod.id(), call.flag("force", false))));
            case "versions" -> only("GET", call, () -> versions(pod));
            case "versions/" -> only("GET", call, () -> version(turn, pod, parts[1]));
            case "instances" ->
                only("DELETE", call, () -> AppRoutes.withBody(call, body -> killListed(turn, call, pod, body)));
            case "instances/" ->
                only("DELETE", call, () -> {
                    var killed = kill(turn, call, pod, Set.of(parts[1]));
                    return killed.isEmpty()
                            ? Answer.message(404, "Task '%.255s' does not exist".formatted(parts[1]))
                            : Answer.json(200, killed.get(0));
                });
            default -> Api.unknown(call);
        };
    }

    private Response versions(App pod) {
        var list = JsonText.array();
        engine.state().versions(pod.id()).reversed().forEach(version -> list.add(Timestamps.print(version)));
        return Answer.json(200, list);
    }

    private Response version(Turn turn, App pod, String version) {
        return Timestamps.parse(version)
                .flatMap(at -> engine.view(turn).version(pod.id(), at))
                .map(found -> Answer.json(200, AppJson.definition(found)))
                .orElseGet(() ->
                        Answer.message(404, "Pod '%s' does not exist in version '%.60s'".formatted(pod.id(), version)));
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

    static <T> Response ifOk(Result<T> result, Function<T, Response> then) {
        return switch (result) {
            case Result.Ok<T> ok -> then.apply(ok.value());
            case Result.Refused<T> refused -> MarathonAnswer.refused(refused.refusal());
        };
    }
}
