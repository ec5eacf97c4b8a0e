package io.moorage.service.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.scheduler.Response;
import io.moorage.service.engine.App;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppReader;
import io.moorage.service.model.AppWriter;
import io.moorage.service.model.PodReader;
import io.moorage.service.model.Result;
import io.moorage.service.model.Timestamps;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.http.Revision;
import io.moorage.workload.json.JsonText;
import java.util.List;
import java.util.Optional;

/** The extension {@code /v2/definition}, which reads and replaces apps and pods without losing concurrent changes. */
record DefinitionRoutes(ServiceEngine engine) {

    Response handle(Turn turn, Call call, List<String> path) {
        return path.isEmpty()
                ? Api.only("POST", call, () -> AppRoutes.withBody(call, body -> store(turn, call, body)))
                : Api.only("GET", call, () -> Api.withAppOrPod(engine.view(turn), path, app -> read(turn, call, app)));
    }

    private Response read(Turn turn, Call call, App app) {
        var version = call.parameter("version");
        var found = version.isEmpty()
                ? Optional.of(app)
                : version.flatMap(Timestamps::parse)
                        .flatMap(at -> engine.view(turn).version(app.id(), at));
        return found.map(one -> Answer.json(200, Revision.describe(AppWriter.write(one.definition()))))
                .orElseGet(() ->
                        Answer.message(404, "'%s' has no version '%.60s'.".formatted(app.id(), version.orElseThrow())));
    }

    private Response store(Turn turn, Call call, JsonNode body) {
        var read = body.has("containers")
                ? PodReader.read(body, Optional.empty())
                : AppReader.read(body, Optional.empty());
        return PodRoutes.ifOk(read, given -> {
            var stored = engine.view(turn).app(given.id()).map(app -> AppWriter.write(app.definition()));
            return Revision.conflict(call, given.id().value(), stored).orElseGet(() -> apply(turn, call, given));
        });
    }

    private Response apply(Turn turn, Call call, AppDefinition given) {
        boolean force = call.flag("force", false);
        return call.flag("dryRun", false)
                ? PodRoutes.ifOk(
                        engine.commands().preview(turn, new Result.Ok<>(given), force),
                        after -> Answer.json(200, JsonText.object().set("definition", AppWriter.write(after))))
                : AppRoutes.change(engine.commands().put(turn, given, force));
    }
}
