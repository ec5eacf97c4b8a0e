package io.moorage.master.server;

import io.moorage.api.cluster.RelayMark;
import io.moorage.endpoints.LocalOwner;
import io.moorage.master.identity.Visible;
import io.moorage.master.peers.MasterClientOptions;
import io.moorage.protocol.StandbyMode;
import io.moorage.trust.MasterTrust;
import io.netty.channel.ChannelOption;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.ext.web.RoutingContext;
import io.vertx.httpproxy.Body;
import io.vertx.httpproxy.HttpProxy;
import io.vertx.httpproxy.MediaType;
import io.vertx.httpproxy.ProxyContext;
import io.vertx.httpproxy.ProxyInterceptor;
import io.vertx.httpproxy.ProxyOptions;
import io.vertx.httpproxy.ProxyResponse;
import java.io.IOException;
import java.net.ConnectException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Redirects or forwards requests while another master leads. The leader authenticates them. While nobody leads, the
 * handlers respond themselves.
 */
public final class Standby {
    private static final Logger LOG = LoggerFactory.getLogger(Standby.class);
    /** Of a request that a master passes on; it is passed on once. */
    private static final String FORWARDED = "x-moor-forwarded";

    private static final int CONNECT_MILLIS = 2_000;
    private static final long LEADER_CHECK_MILLIS = 50;
    private static final long REPEAT_AFTER_MILLIS = 500;

    /** Streams hold one each. */
    private static final int CONNECTIONS_MAX = 1_000;

    private final BooleanSupplier leads;
    private final Supplier<Optional<String>> leader;
    private final LateWrites late;
    private final HttpClient client;
    private final HttpProxy proxy;

    /** Open connections, and the leader that each was opened to. */
    private final Map<HttpConnection, String> connections = new ConcurrentHashMap<>();

    /** A write that was not forwarded, because it may have waited too long. */
    private static final class LateException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /**
     * @param leads whether this master does
     * @param leader the other master that leads, as {@code HOST:PORT}; nothing while none is known
     * @param trust by which masters know each other; without it they speak in clear text
     */
    public Standby(
            Vertx vertx,
            BooleanSupplier leads,
            Supplier<Optional<String>> leader,
            Optional<MasterTrust> trust,
            LateWrites late) {
        this.late = late;
        this.leads = leads;
        this.leader = leader;
        var options = MasterClientOptions.of(trust)
                .setConnectTimeout(CONNECT_MILLIS)
                .setIdleTimeout(HttpEndpoint.IDLE_SECONDS); // a leader whose host died never ends its answers
        client = MasterClientOptions.client(
                vertx,
                options,
                new PoolOptions().setHttp1MaxSize(CONNECTIONS_MAX).setMaxWaitQueueSize(CONNECTIONS_MAX));
        vertx.setPeriodic(LEADER_CHECK_MILLIS, timer -> closeOutdatedConnections());
        proxy = HttpProxy.reverseProxy(new ProxyOptions().setSupportWebSocket(false), client)
                .origin(context -> toLeader(context.request().proxiedRequest())
                        .map(request -> request.continueHandler(interim ->
                                InterimResponses.send(context.request().proxiedRequest())))
                        .compose(request -> unlessAbandoned(context.request().proxiedRequest(), request)))
                .addInterceptor(new ProxyInterceptor() {
                    @Override
                    public Future<ProxyResponse> handleProxyRequest(ProxyContext context) {
                        return ask(context);
                    }
                });
    }

    LateWrites lateWrites() {
        return late;
    }

    /** Sends the request to the leader if the mode says so. Returns false if this master must handle it. */
    boolean divert(RoutingContext context, StandbyMode mode) {
        var known = mode == StandbyMode.LOCAL || leads.getAsBoolean() ? Optional.<String>empty() : leader.get();
        if (known.isEmpty()
                || context.request().headers().contains(FORWARDED)
                || Visible.pinned(context).isPresent()) {
            return false;
        }
        if (mode == StandbyMode.REDIRECT) {
            redirect(context, known.get());
            return true;
        }
        context.request().pause(); // until there is a connection to the leader
        if (mode == StandbyMode.TUNNEL) {
            tunnel(context);
        } else {
            proxy.handle(context.request());
        }
        return true;
    }

    /** Without a scheme, as Mesos does: the leader speaks what this master speaks. */
    private static void redirect(RoutingContext context, String leader) {
        boolean bare = context.normalizedPath().endsWith("/redirect");
        context.response()
                .setStatusCode(307)
                .putHeader(
                        "location",
                        "//" + leader + (bare ? "" : context.request().uri()))
                .end();
    }

    private void tunnel(RoutingContext context) {
        toLeader(context.request())
                .compose(request -> WebSocketTunnel.open(context.request(), request.putHeader(FORWARDED, "1")))
                .onFailure(error -> {
                    context.request().resume();
                    Answers.later(context.response(), "Cannot reach the leading master.");
                });
    }

    /** The leader may have accepted later changes from a client that no longer waits, so its write must not arrive. */
    private Future<HttpClientRequest> unlessAbandoned(HttpServerRequest received, HttpClientRequest forwarded) {
        if (!LateWrites.isWrite(received)) {
            return Future.succeededFuture(forwarded);
        }
        if (late.includes(received) || received.response().closed()) {
            forwarded.exceptionHandler(expected -> {}).reset(); // Without a handler, Vert.x logs an error.
            return Future.failedFuture(new LateException());
        }
        // The connection is closed if the client goes or the leader changes. After a normal close, the kernel would
        // keep sending the request, and deliver it when a partition ends. Tunnels reuse connections, and need the
        // normal close.
        setLinger(forwarded.connection(), 0);
        forwarded.response().onSuccess(response -> setLinger(forwarded.connection(), -1));
        return Future.succeededFuture(forwarded);
    }

    private static void setLinger(HttpConnection connection, int seconds) {
        if (connection instanceof ConnectionBase open && open.channel().isOpen()) {
            open.channel().config().setOption(ChannelOption.SO_LINGER, seconds);
        }
    }

    /** The leader sees the owner's Unix user on this master's connections, so every other caller's request is marked. */
    private Future<HttpClientRequest> toLeader(HttpServerRequest received) {
        boolean fromOwner = LocalOwner.sent(received);
        return leader.get()
                .map(this::request)
                .orElseGet(() -> Future.failedFuture(new ConnectException("No leader is elected.")))
                .map(request -> fromOwner ? request : request.putHeader(RelayMark.HEADER, RelayMark.HEADER_VALUE));
    }

    private Future<HttpClientRequest> request(String target) {
        var address = HostAndPort.parseAuthority(target, -1);
        var options = new RequestOptions()
                .setHost(address.host())
                .setPort(address.port())
                .setConnectTimeout(CONNECT_MILLIS);
        return Future.succeededFuture(options)
                .compose(client::request) // throws while this master shuts down
                .recover(error -> Future.failedFuture(new ConnectException(error.toString()))) // nothing was sent
                .onSuccess(request -> {
                    // Without a handler, Vert.x logs an error if the leader rejects a request before its body has
                    // ended.
                    request.exceptionHandler(error -> LOG.debug("A forwarded request was cut short.", error));
                    var connection = request.connection();
                    if (connections.put(connection, target) == null) {
                        connection.closeHandler(closed -> connections.remove(connection));
                    }
                });
    }

    /** A paused or unreachable former leader would keep forwarded requests and streams waiting. */
    private void closeOutdatedConnections() {
        connections.forEach((connection, target) -> {
            if (!leader.get().equals(Optional.of(target))) {
                connections.remove(connection);
                connection.close();
            }
        });
    }

    private Future<ProxyResponse> ask(ProxyContext context) {
        // Whether a page may ask was judged here, by the name that it knows.
        context.request().putHeader(FORWARDED, "1").headers().remove("origin");
        return context.sendRequest().recover(broken -> Future.succeededFuture(unanswered(context, broken)));
    }

    private static ProxyResponse unanswered(ProxyContext context, Throwable broken) {
        var method = context.request().getMethod();
        LOG.debug(
                "The leader did not respond to '{} {}'.",
                method,
                context.request().getURI(),
                broken);
        boolean nothingDone =
                !LateWrites.isWrite(context.request().proxiedRequest()) || broken instanceof ConnectException;
        var sentence = broken instanceof LateException
                ? "Cannot forward the request: this master was paused, so the request may be outdated. Nothing was changed; retry."
                : "Cannot reach the leading master." + (nothingDone ? "" : Answers.UNKNOWN);
        var body = new JsonObject().put("message", sentence);
        if (broken instanceof LateException) {
            body.put("repeatAfterMillis", REPEAT_AFTER_MILLIS);
        }
        return context.request()
                .release()
                .response()
                .setStatusCode(503)
                .putHeader("retry-after", "1")
                .setBody(Body.body(Buffer.buffer(body.encode() + "\n"), MediaType.APPLICATION_JSON));
    }
}
