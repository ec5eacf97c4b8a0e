package io.moorage.endpoints;

import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.internal.http.WebSocketInternal;

/** Ends the WebSocket of a peer that may have stopped reading. */
public final class WebSockets {
    /** How long a slow peer has to read the close frame. */
    public static final long CLOSE_MILLIS_MAX = 10_000;

    private WebSockets() {}

    /** Closes the connection and drops unsent messages. Vert.x's own close and shutdown wait until all are written. */
    public static void abort(ServerWebSocket socket) {
        var unused = ((WebSocketInternal) socket).channelHandlerContext().close();
    }
}
