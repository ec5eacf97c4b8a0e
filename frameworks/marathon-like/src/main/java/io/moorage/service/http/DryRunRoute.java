package io.moorage.service.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.service.model.AppWriter;
import io.moorage.service.model.Result;
import io.moorage.service.model.RetainedFields;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.util.List;

/**
 * Handles {@code POST /v2/dry-run}, which validates an app without storing it. This is a separate route because an
 * older master would ignore a query parameter and apply the change.
 */
record DryRunRoute(ServiceEngine engine) {
    Response handle(Turn turn, Call call) {
        if (!call.method().equals("POST")) {
            return Api.method(call, "POST");
        }
        return AppRoutes.withBody(
                call,
                body -> AppRoutes.withId(
                        List.of(body.path("id").asText().replaceFirst("^/", "")), id -> preview(turn, call, id, body)));
    }

    private Response preview(Turn turn, Call call, AppId id, JsonNode body) {
        boolean partial = call.flag("partialUpdate", true);
        return switch (engine.commands().preview(turn, id, body, partial, call.flag("force", false))) {
            case Result.Refused<AppDefinition> refused -> MarathonAnswer.refused(refused.refusal());
            case Result.Ok<AppDefinition> ok -> {
                var json = JsonText.object();
                var current = engine.state().app(id);
                current.ifPresent(app -> json.set("before", AppWriter.write(app.definition())));
                json.set("after", AppWriter.write(ok.value()));
                var retained = json.putArray("retained");
                if (partial && current.isPresent()) {
                    RetainedFields.of(ok.value(), (ObjectNode) body, turn.caller())
                            .forEach(retained::add);
                }
                yield Answer.json(200, json);
            }
        };
    }
}
