package io.moorage.discovery.proxy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.streams.Pipe;
import java.util.Optional;
import java.util.function.Function;

/** Connects clients to instances, byte for byte. */
final class TcpForwarder {
    private final NetClient client;
    private final Balancer balancer;

    TcpForwarder(Vertx vertx, Balancer balancer) {
        this.balancer = balancer;
        client = vertx.createNetClient(new NetClientOptions()
                .setConnectTimeout(Balancer.CONNECT_MILLIS)
                .setTcpKeepAlive(true));
    }

    void forward(NetSocket downstream, Function<Routes, Optional<Routes.Route>> lookup) {
        // Without a handler, a graceful shutdown closes the socket at once. With one, close() only calls the handler.
        downstream.shutdownHandler(grace -> {
            if (grace.isZero()) {
                downstream.close();
            }
        });
        var input = downstream.pipe();
        balancer.forward(
                        lookup,
                        backend -> client.connect(backend.port(), backend.host())
                                .compose(
                                        upstream -> splice(input, downstream, upstream),
                                        Balancer.RetryableException::wrap))
                .onFailure(error -> downstream.close());
    }

    /** Copies in both directions with back pressure, until either side closes. */
    static Future<Void> splice(Pipe<Buffer> input, NetSocket downstream, NetSocket upstream) {
        var closed = Promise.<Void>promise();
        input.to(upstream).onComplete(done -> closed.tryComplete());
        upstream.pipeTo(downstream).onComplete(done -> closed.tryComplete());
        return closed.future().andThen(done -> {
            upstream.close();
            downstream.close();
        });
    }
}
