package io.moorage.service.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.service.engine.App;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.model.AppWriter;
import io.moorage.service.model.Timestamps;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The extensions {@code GET /v2/history/APP} and {@code POST /v2/rollback/APP}. */
record HistoryRoutes(ServiceEngine engine) {
    Response history(Turn turn, Call call, List<String> path) {
        return call.method().equals("GET")
                ? withApp(turn, path, app -> history(turn, app, call.flag("definitions", true)))
                : Api.method(call, "GET");
    }

    private Response history(Turn turn, App app, boolean definitions) {
        var json = JsonText.object().put("id", app.id().value());
        engine.deployments()
                .rollbackTarget(turn, app)
                .ifPresent(target -> json.put("rollbackVersion", Timestamps.print(target.version())));
        var versions = json.putArray("versions");
        for (var version : engine.state().versions(app.id()).reversed()) {
            engine.view(turn).version(app.id(), version).ifPresent(earlier -> {
                var entry = versions.addObject().put("version", Timestamps.print(version));
                engine.state().history(app.id()).outcome(version).ifPresent(outcome -> {
                    entry.put("outcome", outcome.failure().isPresent() ? "failed" : "healthy");
                    outcome.failure().ifPresent(failure -> entry.put("failure", failure));
                });
                entry.set("definition", AppWriter.write(earlier.definition()));
            });
        }
        if (!definitions) {
            replaceDefinitionsWithChanges(versions);
        }
        return Answer.json(200, json);
    }

    /** Lists the top-level fields in which each version differs from the one before it. */
    private static void replaceDefinitionsWithChanges(ArrayNode newestFirst) {
        for (int i = 0; i < newestFirst.size(); i++) {
            var entry = (ObjectNode) newestFirst.get(i);
            var after = entry.remove("definition");
            var before = newestFirst.path(i + 1).optional("definition").orElse(after);
            Stream.concat(after.propertyStream(), before.propertyStream())
                    .map(Map.Entry::getKey)
                    .distinct()
                    .filter(field -> !after.path(field).equals(before.path(field)))
                    .forEach(entry.putArray("changed")::add);
        }
    }

    Response rollBack(Turn turn, Call call, List<String> path) {
        if (!call.method().equals("POST")) {
            return Api.method(call, "POST");
        }
        var named = call.parameters("version").stream().findFirst();
        return withApp(turn, path, app -> {
            var target = named.isPresent()
                    ? named.flatMap(Timestamps::parse)
                            .flatMap(version -> engine.view(turn).version(app.id(), version))
                    : engine.deployments().rollbackTarget(turn, app);
            return target.map(earlier -> AppRoutes.together(engine.deployments().rollBack(turn, app, earlier)))
                    .orElseGet(() -> Answer.message(
                            404,
                            "App '%s' has no %s to roll back to."
                                    .formatted(
                                            app.id(),
                                            named.map("version '%.60s'"::formatted)
                                                    .orElse("earlier configuration"))));
        });
    }

    private Response withApp(Turn turn, List<String> path, Function<App, Response> then) {
        return Api.withAppOrPod(engine.view(turn), path, then);
    }
}
