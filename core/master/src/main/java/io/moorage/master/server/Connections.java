package io.moorage.master.server;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;

/** Ends the connections of clients that have stopped reading. */
public final class Connections {
    private Connections() {}

    /** Closes the channel directly and frees its buffers. Vert.x would first wait for the client to read them. */
    public static void abort(HttpServerRequest request) {
        var unused =
                ((ConnectionBase) request.connection()).channelHandlerContext().close();
    }
}
