package io.moorage.agent.daemon.http;

import io.moorage.endpoints.HostNames;
import io.moorage.endpoints.LocalOwner;
import io.moorage.endpoints.Refused;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The agent's own port, where old tools ask it. It listens before the agent is there, for the agent says where it is reached. */
public final class AgentHttp implements AutoCloseable {
    private static final int HEADER_BYTES_MAX = 16 * 1024;
    private static final int LINE_BYTES_MAX = 8 * 1024;
    private static final int IDLE_SECONDS = 180;
    private static final int BIND_SECONDS = 300;
    private static final int MISDIRECTED = 421; // RFC 9110, section 15.5.20

    private final HttpServer server;
    private final HostNames names;
    private volatile Optional<Router> router = Optional.empty();

    /**
     * Where it listens.
     *
     * @param port 0 takes a free one
     * @param hostname by which it may be asked, besides its address
     * @param beyondLoopback whether others reach it
     * @param keys by which it speaks TLS; absent for clear text
     * @param owner who needs no token
     */
    public record Place(
            String host,
            int port,
            String hostname,
            boolean beyondLoopback,
            Optional<KeyCertOptions> keys,
            LocalOwner owner) {}

    private AgentHttp(Vertx vertx, Place place) {
        names = new HostNames(List.of(place.hostname(), place.host()), place.beyondLoopback());
        // Routes compress their own responses. Netty's compressors close any connection with over 128 pipelined
        // requests, which an executor's updates reach.
        var options = new HttpServerOptions()
                .setHost(place.host())
                .setPort(place.port())
                .setMaxHeaderSize(HEADER_BYTES_MAX)
                .setMaxInitialLineLength(LINE_BYTES_MAX)
                // Header bounds do not hold for clear-text HTTP/2 requests, and nobody needs it here.
                .setHttp2ClearTextEnabled(false)
                .setIdleTimeout(IDLE_SECONDS)
                .setPerMessageWebSocketCompressionSupported(false)
                .setPerFrameWebSocketCompressionSupported(false);
        place.keys()
                .ifPresent(keys -> options.setSsl(true)
                        .setKeyCertOptions(keys)
                        .setEnabledSecureTransportProtocols(Set.of("TLSv1.3")));
        server = vertx.createHttpServer(options);
        server.requestHandler(place.owner().before(this::handle));
    }

    /**
     * Listens.
     *
     * @throws IOException with a sentence if nothing can
     */
    public static AgentHttp listen(Vertx vertx, Place place) throws IOException, InterruptedException {
        var http = new AgentHttp(vertx, place);
        try {
            http.server.listen().toCompletionStage().toCompletableFuture().get(BIND_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(
                    "The agent cannot listen on %s:%d: %s. Choose another address with --http."
                            .formatted(place.host(), place.port(), e.getMessage()),
                    e);
        }
        return http;
    }

    public int port() {
        return server.actualPort();
    }

    /** From now on it answers. */
    public void tell(Router routes) {
        router = Optional.of(routes);
    }

    @Override
    public void close() {
        server.close();
    }

    private void handle(HttpServerRequest request) {
        var host = request.getHeader("host");
        if (!names.allows(host)) {
            new Refused(
                            MISDIRECTED,
                            "'%s' is not a known hostname for this agent. Use its IP address."
                                    .formatted(HostNames.bare(host)))
                    .answer(request.response());
        } else if (router.isEmpty()) {
            request.response().putHeader("retry-after", "1");
            new Refused(503, "Agent has not finished recovery").answer(request.response());
        } else {
            router.get().handle(request);
        }
    }
}
