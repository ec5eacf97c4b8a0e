package io.moorage.master.http;

import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import org.jspecify.annotations.Nullable;

/** Serves the {@link OpenApiDocument}. The first request builds it, so that start-up parses no YAML. */
final class OpenApiRoute {
    private final String version;
    private @Nullable Buffer encoded;

    OpenApiRoute(String version) {
        this.version = version;
    }

    void handle(RoutingContext context) {
        context.vertx()
                .executeBlocking(this::encoded)
                .onSuccess(body -> context.response()
                        .putHeader("content-type", Answers.JSON)
                        .end(body))
                .onFailure(context::fail);
    }

    private synchronized Buffer encoded() {
        if (encoded == null) {
            encoded = OpenApiDocument.build(version).toBuffer();
        }
        return encoded;
    }
}
