package io.moorage.service.http;

import static io.moorage.framework.http.Routes.requireMethod;
import static io.moorage.service.http.MarathonCall.appOrPod;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.rules.WriterRules;
import io.moorage.service.engine.stored.App;
import io.moorage.service.model.AppWriter;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The extensions {@code GET /v2/history/APP} and {@code POST /v2/rollback/APP}. */
record HistoryRoutes(ServiceEngine engine) {
    Response history(Turn turn, Call call, List<String> path) {
        requireMethod(call, "GET");
        var json = write(turn, appOrPod(engine.view(turn), path));
        if (!call.flag("definitions", true)) {
            replaceDefinitionsWithChanges(json.withArrayProperty("versions"));
        }
        return Answer.json(200, json);
    }

    ObjectNode write(Turn turn, App app) {
        var json = JsonText.object().put("id", app.id().value());
        engine.deployments()
                .rollbackTarget(turn, app)
                .ifPresent(target -> json.put("rollbackVersion", Timestamps.print(target.version())));
        var versions = json.putArray("versions");
        for (var version : engine.state().versions(app.id()).reversed()) {
            engine.view(turn).version(app.id(), version).ifPresent(earlier -> {
                var entry = versions.addObject().put("version", Timestamps.print(version));
                engine.state()
                        .history(app.id())
                        .outcome(version)
                        .filter(outcome -> !outcome.brief())
                        .ifPresent(outcome -> {
                            entry.put("outcome", outcome.failure().isPresent() ? "failed" : "healthy");
                            outcome.failure().ifPresent(failure -> entry.put("failure", failure));
                        });
                entry.set("definition", AppWriter.write(earlier.definition()));
            });
        }
        return json;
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
        requireMethod(call, "POST");
        var app = appOrPod(engine.view(turn), path);
        var named = call.parameters("version").stream().findFirst();
        var target = named.isPresent()
                ? engine.view(turn).version(app.id(), named.get())
                : engine.deployments().rollbackTarget(turn, app);
        if (target.isEmpty()) {
            var message = named.map(
                            version -> "App '%s' has no version '%.60s' to roll back to.".formatted(app.id(), version))
                    .or(() -> AutomaticRollback.current(engine, app).map(rollback -> rollback.refusal(app)))
                    .orElse(
                            "Cannot roll back '%s': no earlier configuration has worked. Correct the definition, or name a version with --to."
                                    .formatted(app.id()));
            return Answer.message(404, message);
        }
        var rejection = writerConflict(turn, app, target.get());
        if (rejection.isPresent()) {
            return Answer.message(409, rejection.get());
        }
        return MarathonAnswer.changedTogether(engine.deployments().rollBack(turn, app, target.get()));
    }

    /** Returns why the volumes of an earlier version cannot be written now. */
    static Optional<String> writerConflict(Turn turn, App app, App target) {
        var restored = target.definition().withInstances(app.definition().instances());
        return turn.volumes().rejection(WriterRules.uses(restored));
    }
}
