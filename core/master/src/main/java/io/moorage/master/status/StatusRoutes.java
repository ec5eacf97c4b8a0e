package io.moorage.master.status;

import io.moorage.link.previous.PreviousRelease;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Permission;
import io.moorage.protocol.api.StatusApi;
import io.moorage.protocol.openapi.OpenApiDocument;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serves the health, readiness, version and OpenAPI document of this master. */
public final class StatusRoutes implements Feature {
    private final Readiness readiness;
    private final String version;

    /** Built by the first request, so that the start parses no YAML. */
    private @Nullable Buffer document;

    public StatusRoutes(Readiness readiness, String version) {
        this.readiness = readiness;
        this.version = version;
    }

    @Override
    public void mount(Routes routes) {
        routes.handle(
                Operation.external("GET", "/health", Permission.PUBLIC).returns(Empty.class),
                call -> call.respond(new Empty()));
        routes.handle(StatusApi.GET_READINESS, this::readiness);
        routes.handle(
                StatusApi.GET_VERSION,
                call -> call.respond(
                        new StatusApi.Version(version, List.copyOf(PreviousRelease.advertisedByMaster()))));
        routes.add(
                StatusApi.GET_OPEN_API,
                context -> context.vertx()
                        .executeBlocking(this::document)
                        .onSuccess(body -> Answers.send(context.response(), 200, body))
                        .onFailure(context::fail));
    }

    private void readiness(Call<Empty, StatusApi.Readiness> call) {
        var missing = readiness.missing();
        if (missing.isEmpty()) {
            call.respond(new StatusApi.Readiness(true, readiness.leader(), Optional.empty(), Optional.empty()));
            return;
        }
        var message = "Not ready: " + String.join("; ", missing);
        call.context().response().putHeader("retry-after", "1");
        Answers.json(
                call.context(),
                503,
                new StatusApi.Readiness(false, Optional.empty(), Optional.of(missing), Optional.of(message)));
    }

    private synchronized Buffer document() {
        if (document == null) {
            document = Answers.encode(OpenApiDocument.build(version));
        }
        return document;
    }
}
