package io.moorage.discovery.traefik;

import io.moorage.discovery.catalog.EventLoop;
import io.moorage.discovery.proxy.ChallengeFeed;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The loopback address that Traefik's HTTP provider polls. Other tasks can reach it too, so it needs a key. A request
 * waits for the next configuration, which saves Traefik from reading megabytes at each poll. Traefik cannot send a fixed
 * response, so it also forwards the masters' ACME challenges here, which are public.
 */
final class ConfigEndpoint implements AutoCloseable {
    /** Then the same configuration is sent again, in case Traefik did not get it. */
    static final long HOLD_MILLIS = 5_000;

    private final EventLoop loop = new EventLoop();
    private final String key;
    private final ChallengeFeed challenges;
    private final int port;
    private Buffer config = Buffer.buffer();
    private boolean sent;
    private boolean stopping;
    private @Nullable HttpServerRequest waiting;

    ConfigEndpoint(String key, ChallengeFeed challenges) throws IOException {
        this.challenges = challenges;
        this.key = key;
        port = loop.call(() -> loop.vertx()
                        .createHttpServer()
                        .requestHandler(this::handle)
                        .listen(0, "127.0.0.1"))
                .actualPort();
    }

    String url() {
        return "http://127.0.0.1:" + port;
    }

    void serve(String json) throws IOException {
        var next = Buffer.buffer(json);
        loop.call(() -> {
            config = next;
            sent = false;
            respond();
            return Future.succeededFuture(true);
        });
    }

    /** Traefik cannot stop while a request waits. */
    void stopHolding() throws IOException {
        loop.call(() -> {
            stopping = true;
            respond();
            return Future.succeededFuture(true);
        });
    }

    private void handle(HttpServerRequest request) {
        if (request.uri().startsWith(ChallengeFeed.PREFIX)) {
            var host = Objects.requireNonNullElse(request.getHeader("Host"), "").split(":", -1)[0];
            var body = challenges.response(host.toLowerCase(Locale.ROOT), request.uri());
            request.response()
                    .setStatusCode(body.isPresent() ? 200 : 404)
                    .putHeader("Content-Type", "text/plain")
                    .end(body.orElse(""));
            return;
        }
        var given = Objects.requireNonNullElse(request.getHeader("Authorization"), "");
        if (!MessageDigest.isEqual(key.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8))) {
            request.response().setStatusCode(401).end();
            return;
        }
        respond();
        waiting = request;
        if (!sent || stopping) {
            respond();
            return;
        }
        loop.vertx().setTimer(HOLD_MILLIS, timer -> {
            if (request.equals(waiting)) {
                respond();
            }
        });
    }

    private void respond() {
        if (waiting != null) {
            sent = !waiting.response().closed();
            waiting.response().putHeader("Content-Type", "application/json").end(config);
            waiting = null;
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
