package io.moorage.service.http;

import static io.moorage.framework.http.Routes.reject;
import static io.moorage.framework.http.Routes.require;
import static io.moorage.framework.http.Routes.requireMethod;
import static io.moorage.service.http.MarathonCall.appId;
import static io.moorage.service.http.MarathonCall.appOrPod;
import static io.moorage.service.http.MarathonCall.body;
import static io.moorage.service.http.MarathonCall.force;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.service.engine.PutOptions;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.format.StoredForm;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppReader;
import io.moorage.service.model.AppWriter;
import io.moorage.service.model.RetainedFields;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.http.Revision;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.spec.SharedFields;
import java.util.List;
import java.util.Optional;

/**
 * The extensions {@code /v2/definition} and {@code /v2/dry-run}, with which clients edit and validate definitions.
 *
 * <p>{@code POST /v2/definition} returns 412 if the stored definition has another {@code revision} than the request, or
 * exists although the request names none.
 */
record DefinitionRoutes(ServiceEngine engine) {
    /** Reads or replaces an app or pod without losing concurrent changes. */
    Response handle(Turn turn, Call call, List<String> path) {
        requireMethod(call, path.isEmpty() ? "POST" : "GET");
        return path.isEmpty() ? store(turn, call) : read(turn, call, appOrPod(engine.view(turn), path));
    }

    private Response read(Turn turn, Call call, App app) {
        var version = call.parameter("version");
        var found = version.isEmpty() ? Optional.of(app) : engine.view(turn).version(app.id(), version.get());
        return found.map(one -> Answer.json(
                        200,
                        Revision.describe(
                                call.parameter("format").isPresent()
                                        ? StoredForm.of(one.definition())
                                        : AppWriter.write(one.definition()))))
                .orElseGet(() ->
                        Answer.message(404, "'%s' has no version '%.60s'.".formatted(app.id(), version.orElseThrow())));
    }

    private Response store(Turn turn, Call call) {
        var body = inMarathonSyntax(body(call));
        var given = engine.view(turn).omittedCount().fill(require(AppReader.readAppOrPod(body)), body);
        var stored = engine.view(turn).app(given.id()).map(app -> AppWriter.write(app.definition()));
        return Revision.conflict(call, given.id().value(), stored).orElseGet(() -> apply(turn, call, given));
    }

    /** Only a definition that names its kind has the {@link SharedFields}, because imported ones must keep their meaning. */
    static JsonNode inMarathonSyntax(JsonNode body) {
        if (!(body instanceof ObjectNode given) || !given.path("kind").asText().matches("service|pod")) {
            return body;
        }
        SharedFields.problem(given).ifPresent(problem -> {
            throw reject(Kind.INVALID, problem);
        });
        return given.has("containers")
                ? SharedFields.toMarathonPod(given)
                : SharedFields.toMarathon(given, JsonText.object());
    }

    private Response apply(Turn turn, Call call, AppDefinition given) {
        if (call.flag("dryRun", false)) {
            var after = require(engine.commands().preview(turn, given, PutOptions.NONE, force(call)));
            return Answer.json(200, JsonText.object().set("definition", AppWriter.write(after)));
        }
        return MarathonAnswer.changed(engine.commands().put(turn, given, force(call)));
    }

    /** Validates an app. */
    Response dryRun(Turn turn, Call call) {
        requireMethod(call, "POST");
        var body = body(call);
        var id = appId(List.of(body.path("id").asText().replaceFirst("^/", "")));
        boolean partial = call.flag("partialUpdate", true);
        var after = require(engine.commands().preview(turn, id, body, partial, force(call)));
        var json = JsonText.object();
        var current = engine.state().app(id);
        current.ifPresent(app -> json.set("before", AppWriter.write(app.definition())));
        json.set("after", AppWriter.write(after));
        var retained = json.putArray("retained");
        if (partial && current.isPresent()) {
            RetainedFields.of(after, (ObjectNode) body, turn.caller()).forEach(retained::add);
        }
        return Answer.json(200, json);
    }
}
