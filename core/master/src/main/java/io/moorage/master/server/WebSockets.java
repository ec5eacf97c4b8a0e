package io.moorage.master.server;

import io.vertx.core.http.ServerWebSocket;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts the long-lived connections of other processes. */
public final class WebSockets {
    private static final Logger LOG = LoggerFactory.getLogger(WebSockets.class);

    private WebSockets() {}

    /** Upgrades the request if it asks for that and {@code open} is true. Errors call the peer {@code kind}. */
    public static void accept(RoutingContext context, String kind, boolean open, Consumer<ServerWebSocket> accept) {
        var request = context.request();
        if (!"websocket".equalsIgnoreCase(request.getHeader("upgrade"))) {
            Answers.message(
                    request.response(), 400, "This path only accepts %s connections over WebSocket.".formatted(kind));
        } else if (!open) {
            Answers.later(
                    request.response(),
                    "This master is not the leader, or has reached its %s connection limit.".formatted(kind));
        } else {
            request.toWebSocket()
                    .onSuccess(accept::accept)
                    .onFailure(error -> LOG.debug("WebSocket upgrade failed.", error));
        }
    }
}
