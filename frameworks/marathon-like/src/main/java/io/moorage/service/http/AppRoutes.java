package io.moorage.service.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.scheduler.Response;
import io.moorage.service.engine.App;
import io.moorage.service.engine.Commands.Change;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.model.AppId;
import io.moorage.service.model.AppWriter;
import io.moorage.service.model.Refusal;
import io.moorage.service.model.Result;
import io.moorage.service.model.Timestamps;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.LazyJson;
import io.moorage.workload.json.Parsed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/** {@code /v2/apps} and what is below it, but for tasks. */
final class AppRoutes {
    private static final String LOCATION = "/v2/apps";

    private final ServiceEngine engine;

    AppRoutes(ServiceEngine engine) {
        this.engine = engine;
    }

    Response handleAll(Turn turn, Call call) {
        return switch (call.method()) {
            case "GET" -> list(turn, call);
            case "POST" -> create(turn, call);
            case "PUT" -> updateAll(turn, call, call.flag("partialUpdate", true), true);
            case "PATCH" -> updateAll(turn, call, true, false);
            default -> Api.method(call, "GET, POST, PUT or PATCH");
        };
    }

    private Response list(Turn turn, Call call) {
        var filter = AppFilter.of(call);
        if (filter instanceof Result.Refused<AppFilter> refused) {
            return MarathonAnswer.refused(refused.refusal());
        }
        var body = JsonText.object();
        var list = body.putArray("apps");
        for (var app : engine.view(turn).apps(false)) {
            if (filter instanceof Result.Ok<AppFilter> ok && ok.value().accepts(app.definition())) {
                list.add(LazyJson.of(() -> new AppJson(engine, turn.now()).info(app, call, false)));
            }
        }
        return Answer.json(200, body);
    }

    private Response create(Turn turn, Call call) {
        return withBody(call, body -> switch (engine.commands().create(turn, body, call.flag("force", false))) {
            case Result.Refused<App> refused -> MarathonAnswer.refused(refused.refusal());
            case Result.Ok<App> ok -> {
                var app = ok.value();
                var deploymentId = engine.state().deploymentsOf(app.id()).get(0).id();
                yield MarathonAnswer.created(
                        new AppJson(engine, turn.now()).fresh(app),
                        deploymentId,
                        LOCATION + app.id().value());
            }
        });
    }

    private Response updateAll(Turn turn, Call call, boolean partial, boolean create) {
        return withBody(
                call,
                body -> together(engine.commands().updateAll(turn, body, partial, create, call.flag("force", false))));
    }

    Response handleOne(Turn turn, Call call, List<String> path) {
        return withId(path, id -> switch (call.method()) {
            case "GET" -> get(turn, call, id);
            case "PUT" -> withBody(call, body -> update(turn, call, id, body, call.flag("partialUpdate", true)));
            case "PATCH" ->
                engine.view(turn).app(id, false).isPresent()
                        ? withBody(call, body -> update(turn, call, id, body, true))
                        : MarathonAnswer.refused(Refusal.noApp(id));
            case "DELETE" ->
                engine.view(turn).app(id, true).isPresent()
                        ? MarathonAnswer.refused(Refusal.noApp(id))
                        : change(
                                engine.commands().delete(turn, id, call.flag("force", true), call.flag("wipe", false)));
            default -> Api.method(call, "GET, PUT, PATCH or DELETE");
        });
    }

    private Response get(Turn turn, Call call, AppId id) {
        return engine.view(turn)
                .app(id, false)
                .map(app -> Answer.json(
                        200, JsonText.object().set("app", new AppJson(engine, turn.now()).info(app, call, true))))
                .orElseGet(() -> MarathonAnswer.refused(Refusal.noApp(id)));
    }

    private Response update(Turn turn, Call call, AppId id, JsonNode body, boolean partial) {
        return change(engine.commands().update(turn, id, body, partial, call.flag("force", false)));
    }

    Response restart(Turn turn, Call call, List<String> path) {
        return call.method().equals("POST")
                ? withApp(
                        turn, path, app -> change(engine.commands().restart(turn, app.id(), call.flag("force", false))))
                : Api.method(call, "POST");
    }

    /** All apps below a group, under the literal star that Marathon answers with. */
    Response below(Turn turn, Call call, List<String> path) {
        var prefix = "/" + String.join("/", path) + (path.isEmpty() ? "" : "/");
        var body = JsonText.object();
        var list = body.putArray("*");
        engine.view(turn).apps(false).stream()
                .filter(app -> app.id().value().startsWith(prefix))
                .forEach(app -> list.add(new AppJson(engine, turn.now()).info(app, call, false)));
        return Answer.json(200, body);
    }

    Response versions(Turn turn, Call call, List<String> path) {
        if (!call.method().equals("GET")) {
            return Api.method(call, "GET");
        }
        return withApp(turn, path, app -> {
            var body = JsonText.object();
            var versions = new ArrayList<>(engine.state().versions(app.id()));
            Collections.reverse(versions);
            var list = body.putArray("versions");
            versions.forEach(version -> list.add(Timestamps.print(version)));
            return Answer.json(200, body);
        });
    }

    Response version(Turn turn, Call call, List<String> path, String version) {
        if (!call.method().equals("GET")) {
            return Api.method(call, "GET");
        }
        return withApp(
                turn,
                path,
                app -> Timestamps.parse(version)
                        .flatMap(at -> engine.view(turn).version(app.id(), at))
                        .map(v -> Answer.json(200, AppJson.withVersion(v, AppWriter.write(v.definition()))))
                        .orElseGet(() -> Answer.message(
                                404, "App '%s' does not exist in version '%s'".formatted(app.id(), version))));
    }

    private Response withApp(Turn turn, List<String> path, Function<App, Response> then) {
        return withId(
                path,
                id -> engine.view(turn)
                        .app(id, false)
                        .map(then)
                        .orElseGet(() -> MarathonAnswer.refused(Refusal.noApp(id))));
    }

    static Response withId(List<String> path, Function<AppId, Response> then) {
        var text = "/" + String.join("/", path);
        return AppId.parse(text)
                .map(then)
                .orElseGet(() -> MarathonAnswer.refused(Refusal.invalidObject(
                        "/id", "Invalid app ID '%.60s': %s.".formatted(text, AppId.problem(text)))));
    }

    static Response withBody(Call call, Function<JsonNode, Response> then) {
        var foreign = call.foreignMediaType();
        if (foreign.isPresent()) {
            return MarathonAnswer.refused(Refusal.of(
                    Refusal.Kind.NO_JSON,
                    "Unsupported content type '%s': %s %s requires JSON. Send the header 'Content-Type: application/json'."
                            .formatted(foreign.get(), call.method(), call.path())));
        }
        return switch (call.bodyAllowingDuplicateKeys()) {
            case Parsed.Document document -> then.apply(document.node());
            case Parsed.Malformed malformed ->
                MarathonAnswer.refused(Refusal.invalidJson(List.of(new Refusal.Problem("", malformed.sentence()))));
        };
    }

    /** Of several apps: some may be new, but it is not one that was created. */
    static Response together(Result<Change> result) {
        return switch (result) {
            case Result.Ok<Change> ok -> MarathonAnswer.changed(200, ok.value());
            case Result.Refused<Change> refused -> MarathonAnswer.refused(refused.refusal());
        };
    }

    static Response change(Result<Change> result) {
        return switch (result) {
            case Result.Ok<Change> ok -> MarathonAnswer.changed(ok.value());
            case Result.Refused<Change> refused -> MarathonAnswer.refused(refused.refusal());
        };
    }
}
