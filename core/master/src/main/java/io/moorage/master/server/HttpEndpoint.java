package io.moorage.master.server;

import io.moorage.endpoints.LocalOwner;
import io.moorage.link.LinkProtocol;
import io.moorage.trust.MasterTrust;
import io.netty.channel.ChannelOption;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/** The listening socket and its bounds. */
public final class HttpEndpoint {
    static final int HEADER_BYTES_MAX = 16 * 1024;
    static final int LINE_BYTES_MAX = 8 * 1024;
    static final int IDLE_SECONDS = 180;
    private static final int CHUNK_BYTES_MAX = 64 * 1024;
    private static final int BIND_SECONDS = 300;
    /** Servers with the same ID share a free port, which those with port 0 do not. */
    private static final AtomicInteger ANY_PORT = new AtomicInteger();

    private final List<HttpServer> servers;
    private final HttpServerOptions options;

    private HttpEndpoint(List<HttpServer> servers, HttpServerOptions options) {
        this.servers = servers;
        this.options = options;
    }

    /**
     * Listens; port 0 means any free one. The sentence of what it throws says which address is taken.
     *
     * @param trust if there is one, the port speaks TLS and nothing else
     */
    public static HttpEndpoint open(Vertx vertx, HttpConfig config, Router router, Optional<MasterTrust> trust)
            throws IOException {
        var options = new HttpServerOptions()
                .setMaxHeaderSize(HEADER_BYTES_MAX)
                .setMaxChunkSize(CHUNK_BYTES_MAX)
                .setMaxInitialLineLength(LINE_BYTES_MAX)
                // Header bounds do not hold for clear-text HTTP/2 requests, and nobody needs it on one host.
                .setHttp2ClearTextEnabled(false)
                .setIdleTimeout(IDLE_SECONDS)
                .setMaxWebSocketFrameSize(LinkProtocol.FRAME_BYTES_MAX)
                .setMaxWebSocketMessageSize(LinkProtocol.FRAME_BYTES_MAX)
                // Netty's handler for these closes any connection with over 128 pipelined requests, which a scheduler's
                // acknowledgements reach. Vert.x bounds them anyway: it stops reading while a response is outstanding.
                .setPerMessageWebSocketCompressionSupported(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setAcceptUnmaskedFrames(trust.isPresent())
                .setRegisterWebSocketWriteHandlers(false);
        if (trust.isPresent()) {
            ServerTls.configure(vertx, options, config.https(), trust.get());
        }
        var address = config.port() == 0
                ? SocketAddress.sharedRandomPort(ANY_PORT.incrementAndGet(), config.host())
                : SocketAddress.inetSocketAddress(config.port(), config.host());
        try {
            var owner = LocalOwner.of(trust.isPresent(), config.insecureListen());
            return new HttpEndpoint(listen(vertx, options, address, owner.before(router)), options);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(
                    "Cannot listen on port %d of '%s': %s. Stop the process that is using the port, or configure another port."
                            .formatted(
                                    config.port(),
                                    config.host(),
                                    e.getCause() == null ? e : e.getCause().getMessage()),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while opening port %d.".formatted(config.port()), e);
        }
    }

    /**
     * Vert.x serves all connections of a server on one event loop, and hands those of a port to its servers in turns: there is one for each
     * processor. Returns them.
     */
    private static List<HttpServer> listen(
            Vertx vertx, HttpServerOptions options, SocketAddress address, Handler<HttpServerRequest> requests)
            throws ExecutionException, TimeoutException, InterruptedException {
        var broken = new BrokenHandshakes();
        var servers = new CopyOnWriteArrayList<HttpServer>();
        vertx.deployVerticle(
                        () -> new VerticleBase() {
                            @Override
                            public Future<?> start() {
                                return vertx.createHttpServer(options)
                                        .requestHandler(requests)
                                        .exceptionHandler(broken::tell)
                                        .connectionHandler(HttpEndpoint::takeTurns)
                                        .listen(address)
                                        .onSuccess(servers::add);
                            }
                        },
                        new DeploymentOptions()
                                .setInstances(Runtime.getRuntime().availableProcessors()))
                .toCompletionStage()
                .toCompletableFuture()
                .get(BIND_SECONDS, TimeUnit.SECONDS);
        return servers;
    }

    /**
     * Who writes many requests ahead has one buffer of them answered and then waits for the other connections; by default it is sixteen
     * buffers, which is a hundred milliseconds for everybody else. Vert.x has no option for this.
     */
    @SuppressWarnings("deprecation") // what is to be used in its place cannot be reached from here
    private static void takeTurns(HttpConnection connection) {
        if (connection instanceof ConnectionBase open) {
            open.channel().config().setOption(ChannelOption.MAX_MESSAGES_PER_READ, 1);
        }
    }

    /** Sets whether new connections may use TLS 1.2, which at first they may not. Only for a port with TLS. */
    public Future<?> allowTls12(boolean allowed) {
        var tls = options.getSslOptions().copy();
        tls.setEnabledSecureTransportProtocols(ServerTls.protocols(allowed));
        return Future.all(servers.stream()
                .map(server -> server.updateSSLOptions(tls, true))
                .toList());
    }

    public int port() {
        return servers.getFirst().actualPort();
    }
}
