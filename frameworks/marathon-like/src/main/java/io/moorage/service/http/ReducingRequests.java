package io.moorage.service.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.scheduler.Request;
import io.moorage.framework.model.Result;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.service.model.AppReader;
import io.moorage.service.model.OmittedCount;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.Parsed;
import java.util.Optional;

/** Recognizes the requests that are served although the master's state is full: they scale down, roll back or store nothing. */
public record ReducingRequests(ServiceEngine engine) {
    public boolean includes(Request request) {
        var call = Call.of(request).from(1);
        return switch (call.resource()) {
            // Kills wait for the reports of the proxies.
            case "rollback", "dry-run", "discovery" -> true;
            case "deployments" -> !call.rest().isEmpty();
            case "groups" ->
                update(call)
                        .filter(body ->
                                onlyVersion(body) || body.path("scaleBy").asDouble(2) <= 1)
                        .isPresent();
            case "apps" -> update(call).filter(body -> reducesApps(call, body)).isPresent();
            default -> false;
        };
    }

    private static Optional<JsonNode> update(Call call) {
        return !call.method().equals("POST") && call.body() instanceof Parsed.Document document
                ? Optional.of(document.node())
                : Optional.empty();
    }

    private boolean reducesApps(Call call, JsonNode body) {
        boolean partial = call.method().equals("PATCH")
                || !call.parameter("partialUpdate").equals(Optional.of("false"));
        if (call.rest().isEmpty()) {
            return body.isArray()
                    && body.valueStream()
                            .allMatch(app -> scalesDown(app.path("id").asText(), app, partial));
        }
        var id = "/" + String.join("/", call.rest());
        return scalesDown(id, body, partial)
                || (onlyVersion(body)
                        && AppId.parse(id).flatMap(engine.state()::app).isPresent());
    }

    private static boolean onlyVersion(JsonNode body) {
        return body.hasNonNull("version") && body.size() == (body.has("id") ? 2 : 1);
    }

    private boolean scalesDown(String id, JsonNode body, boolean partial) {
        return AppId.parse(id)
                .flatMap(engine.state()::app)
                .filter(app -> (partial
                                        ? AppReader.merge(app.definition(), body)
                                        : AppReader.read(body, Optional.of(app.id())))
                                instanceof Result.Ok<AppDefinition> wanted
                        && new OmittedCount(same -> Optional.of(app.definition()))
                                        .fill(wanted.value(), body)
                                        .instances()
                                <= app.definition().instances()
                        && !wanted.value().differsBeyondCount(app.definition()))
                .isPresent();
    }
}
