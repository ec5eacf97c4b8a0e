package io.moorage.service.http;

import static io.moorage.framework.http.Routes.reject;
import static io.moorage.framework.http.Routes.require;
import static io.moorage.framework.http.Routes.requireMethod;
import static io.moorage.framework.http.Routes.wrongMethod;
import static io.moorage.service.http.MarathonCall.app;
import static io.moorage.service.http.MarathonCall.appId;
import static io.moorage.service.http.MarathonCall.body;
import static io.moorage.service.http.MarathonCall.force;

import io.moorage.api.scheduler.Response;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.model.AppId;
import io.moorage.service.model.Refusals;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.LazyJson;
import java.util.List;

/** The routes of {@code /v2/apps}, except those for tasks. */
record AppRoutes(ServiceEngine engine) {
    Response handleAll(Turn turn, Call call) {
        return switch (call.method()) {
            case "GET" -> list(turn, call);
            case "POST" -> create(turn, call);
            case "PUT" -> updateAll(turn, call, call.flag("partialUpdate", true), true);
            case "PATCH" -> updateAll(turn, call, true, false);
            default -> throw wrongMethod("GET, POST, PUT or PATCH");
        };
    }

    private Response list(Turn turn, Call call) {
        var filter = AppFilter.of(call);
        var body = JsonText.object();
        var list = body.putArray("apps");
        for (var app : engine.view(turn).apps(false)) {
            if (filter.accepts(app.definition())) {
                list.add(LazyJson.of(() -> new AppJson(engine, turn.now()).info(app, call, false)));
            }
        }
        return Answer.json(200, body);
    }

    private Response create(Turn turn, Call call) {
        var app = require(engine.commands().create(turn, body(call), force(call)));
        var deploymentId = engine.state().deploymentsOf(app.id()).get(0).id();
        return MarathonAnswer.created(
                new AppJson(engine, turn.now()).fresh(app),
                deploymentId,
                "/v2/apps" + app.id().value());
    }

    private Response updateAll(Turn turn, Call call, boolean partial, boolean create) {
        return MarathonAnswer.changedTogether(
                engine.commands().updateAll(turn, body(call), partial, create, force(call)));
    }

    Response handleOne(Turn turn, Call call, List<String> path) {
        var id = appId(path);
        return switch (call.method()) {
            case "GET" -> get(turn, call, app(engine.view(turn), id));
            case "PUT" -> update(turn, call, id, call.flag("partialUpdate", true));
            case "PATCH" -> update(turn, call, app(engine.view(turn), id).id(), true);
            case "DELETE" -> delete(turn, call, id);
            default -> throw wrongMethod("GET, PUT, PATCH or DELETE");
        };
    }

    private Response get(Turn turn, Call call, App app) {
        return Answer.json(200, JsonText.object().set("app", new AppJson(engine, turn.now()).info(app, call, true)));
    }

    private Response update(Turn turn, Call call, AppId id, boolean partial) {
        return MarathonAnswer.changed(engine.commands().update(turn, id, body(call), partial, force(call)));
    }

    private Response delete(Turn turn, Call call, AppId id) {
        if (engine.view(turn).app(id, true).isPresent()) {
            throw reject(Refusals.noApp(id));
        }
        return MarathonAnswer.changed(engine.commands()
                .delete(
                        turn,
                        id,
                        call.flag("force", true),
                        MarathonCall.wipe(call, engine.state().defaults())));
    }

    Response restart(Turn turn, Call call, List<String> path) {
        requireMethod(call, "POST");
        var app = app(engine.view(turn), appId(path));
        return MarathonAnswer.changed(engine.commands().restart(turn, app.id(), force(call)));
    }

    /** Lists all apps below a group, under a literal star as in Marathon. */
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
        requireMethod(call, "GET");
        var app = app(engine.view(turn), appId(path));
        var versions = MarathonAnswer.versions(engine.state().versions(app.id()).reversed());
        return Answer.json(200, JsonText.object().set("versions", versions));
    }

    Response version(Turn turn, Call call, List<String> path, String version) {
        requireMethod(call, "GET");
        var app = app(engine.view(turn), appId(path));
        return engine.view(turn)
                .version(app.id(), version)
                .map(found -> Answer.json(200, AppJson.definition(found)))
                .orElseGet(() ->
                        Answer.message(404, "App '%s' does not exist in version '%s'".formatted(app.id(), version)));
    }
}
