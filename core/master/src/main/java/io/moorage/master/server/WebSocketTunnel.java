package io.moorage.master.server;

import io.vertx.core.Future;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpServerRequest;

/** Forwards a WebSocket from a standby to the leader, byte for byte and with back pressure. */
public final class WebSocketTunnel {
    private WebSocketTunnel() {}

    /** Sends the handshake of a paused request. Fails if the leader does not respond. */
    public static Future<Void> open(HttpServerRequest from, HttpClientRequest leader) {
        leader.setURI(from.uri()).headers().addAll(from.headers()).remove("origin");
        return leader.connect().compose(response -> {
            from.resume();
            from.response().setStatusCode(response.statusCode()).headers().addAll(response.headers());
            if (response.statusCode() != 101) {
                return response.body()
                        .onComplete(done -> leader.connection().close())
                        .compose(from.response()::end);
            }
            var upstream = response.netSocket().pause();
            return from.toNetSocket()
                    .onFailure(error -> upstream.close())
                    .onSuccess(downstream -> {
                        upstream.pipeTo(downstream).onComplete(done -> upstream.close());
                        downstream.pipeTo(upstream).onComplete(done -> downstream.close());
                    })
                    .mapEmpty();
        });
    }
}
