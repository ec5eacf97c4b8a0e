package io.moorage.discovery.proxy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.NetServerOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The proxy's listening sockets. Confined to the event loop. */
final class Listeners {
    private static final Logger LOG = LoggerFactory.getLogger(Listeners.class);

    private final Vertx vertx;
    private final ProxyConfig config;
    private final HttpForwarder http;
    private final TcpForwarder tcp;
    private final HttpServer byHost;
    private final Map<Integer, Listener> byPort = new HashMap<>();
    private final Set<Integer> warned = new HashSet<>();

    private record Listener(boolean http, Future<?> bound, Supplier<Future<Void>> shutdown) {}

    Listeners(Vertx vertx, ProxyConfig config, Balancer balancer) {
        this.vertx = vertx;
        this.config = config;
        http = new HttpForwarder(vertx, balancer);
        tcp = new TcpForwarder(vertx, balancer);
        byHost = httpServer().requestHandler(http::forwardByHost);
    }

    /** Opens the port that routes by host name, and returns its number. */
    Future<Integer> start() {
        return byHost.listen(config.httpPort(), config.host()).map(HttpServer::actualPort);
    }

    /** Opens and closes service ports to match the routes, and retries those that could not be opened. */
    Future<Void> match(Routes routes) {
        byPort.entrySet().removeIf(entry -> {
            var route = routes.byPort().get(entry.getKey());
            var listener = entry.getValue();
            boolean obsolete = route == null
                    || route.port.http() != listener.http()
                    || listener.bound().failed();
            if (obsolete) {
                listener.shutdown().get().onFailure(error -> LOG.debug("Cannot close a service port.", error));
            }
            return obsolete;
        });
        warned.retainAll(routes.byPort().keySet());
        var opening = new ArrayList<Future<?>>();
        routes.byPort().forEach((port, route) -> {
            if (!byPort.containsKey(port)) {
                var listener = open(port, route.port.http());
                byPort.put(port, listener);
                opening.add(listener.bound().onFailure(error -> {
                    if (warned.add(port)) {
                        LOG.warn(
                                "Cannot listen on port {} for '{}': {}. Retrying.",
                                port,
                                route.service,
                                error.getMessage());
                    }
                }));
            }
        });
        return Future.join(opening).<Void>mapEmpty().otherwiseEmpty();
    }

    /** Stops accepting connections, and completes when those in use have ended or timed out. */
    Future<Void> shutdown() {
        var closing = new ArrayList<Future<Void>>();
        closing.add(byHost.shutdown(config.drainTimeout().toMillis(), TimeUnit.MILLISECONDS));
        byPort.values().forEach(listener -> closing.add(listener.shutdown().get()));
        return Future.join(closing).mapEmpty();
    }

    private Listener open(int port, boolean speaksHttp) {
        if (port == byHost.actualPort()) { // Vert.x would share the port between both servers.
            return new Listener(speaksHttp, Future.failedFuture("it is the port of --http"), Future::succeededFuture);
        }
        Function<Routes, Optional<Routes.Route>> lookup =
                routes -> Optional.ofNullable(routes.byPort().get(port));
        long drainMillis = config.drainTimeout().toMillis();
        if (speaksHttp) {
            var server = httpServer().requestHandler(request -> http.forward(request, lookup));
            return new Listener(
                    true,
                    server.listen(port, config.host()),
                    () -> server.shutdown(drainMillis, TimeUnit.MILLISECONDS));
        }
        var server = vertx.createNetServer(new NetServerOptions().setIdleTimeout(Balancer.IDLE_SECONDS))
                .connectHandler(socket -> tcp.forward(socket, lookup));
        return new Listener(
                false, server.listen(port, config.host()), () -> server.shutdown(drainMillis, TimeUnit.MILLISECONDS));
    }

    private HttpServer httpServer() {
        return vertx.createHttpServer(new HttpServerOptions()
                .setHttp2ClearTextEnabled(false)
                .setHandle100ContinueAutomatically(true)
                .setPerMessageWebSocketCompressionSupported(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setMaxInitialLineLength(HttpForwarder.HEADER_BYTES_MAX)
                .setMaxHeaderSize(HttpForwarder.HEADER_BYTES_MAX)
                .setIdleTimeout(Balancer.IDLE_SECONDS));
    }
}
