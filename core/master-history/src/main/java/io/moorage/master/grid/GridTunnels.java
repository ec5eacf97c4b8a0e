package io.moorage.master.grid;

import io.moorage.grid.hazelcast.GridTransport;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.MasterClientOptions;
import io.moorage.master.peers.Peers;
import io.moorage.protocol.api.PeerApi;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries the grid's connections through the masters' HTTP ports, and so through their mutual TLS.
 *
 * <pre>
 *   Hazelcast -> relay (loopback) -> upgraded HTTP request -> other master -> its Hazelcast port (loopback)
 * </pre>
 *
 * <p>Both ends of each loopback hop are in one process. A hop starts with a random single-use ticket, which keeps other
 * local processes out.
 */
public final class GridTunnels implements GridTransport {
    private static final String PATH = PeerApi.CONNECT_GRID.path();
    public static final String LOOPBACK = "127.0.0.1";

    private static final Logger LOG = LoggerFactory.getLogger(GridTunnels.class);
    private static final String PROTOCOL = "moorage-grid";
    private static final int TICKET_BYTES = 36;

    /** Allows for a TLS handshake between starved hosts. */
    private static final int TIMEOUT_MILLIS = 10_000;

    /** A starting member binds its port long before it accepts connections. */
    private static final int INCOMING_TICKET_MILLIS = 60_000;

    private final Vertx vertx;
    private final Context context;
    private final Peers peers;
    private final HttpClient masters;
    private final NetClient local;
    private final Map<String, NetSocket> outgoing = new ConcurrentHashMap<>();
    private final Set<String> incoming = ConcurrentHashMap.newKeySet();
    private final Map<NetSocket, String> peerOfTunnel = new ConcurrentHashMap<>();
    private volatile int memberPort;

    /** Opened on first use, so a single master has none. Confined to {@link #context}. */
    private @Nullable Future<NetServer> relay;

    public GridTunnels(Vertx vertx, Peers peers) {
        this.vertx = vertx;
        this.peers = peers;
        context = vertx.getOrCreateContext();
        masters = MasterClientOptions.client(
                vertx, peers.clientOptions().setConnectTimeout(TIMEOUT_MILLIS), new PoolOptions());
        local = vertx.createNetClient();
        peers.onChange(this::disconnectRemovedMasters);
    }

    private void disconnectRemovedMasters() {
        var members = peers();
        peerOfTunnel.forEach((tunnel, peer) -> {
            if (!members.contains(peer)) {
                tunnel.close();
            }
        });
    }

    private NetSocket track(NetSocket tunnel, String peer) {
        peerOfTunnel.put(tunnel, peer);
        return tunnel.closeHandler(closed -> peerOfTunnel.remove(tunnel));
    }

    /** Sets the port of this master's member; 0 while it has none. */
    public void memberPort(int port) {
        memberPort = port;
    }

    @Override
    public String self() {
        return peers.self().toString();
    }

    @Override
    public List<String> peers() {
        return peers.others().stream().map(MasterAddress::toString).toList();
    }

    @Override
    public void connect(String peer, Socket socket) throws IOException {
        var ticket = UUID.randomUUID().toString();
        Promise<Integer> port = Promise.promise();
        context.runOnContext(nothing -> open(peer, ticket)
                .compose(opened -> relay())
                .map(NetServer::actualPort)
                .onComplete(port));
        try {
            int number =
                    port.future().toCompletionStage().toCompletableFuture().get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), number), TIMEOUT_MILLIS);
            socket.getOutputStream().write(ticket.getBytes(StandardCharsets.US_ASCII));
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("Cannot open a grid tunnel to master %s: %s".formatted(peer, e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while opening a grid tunnel to master %s.".formatted(peer), e);
        }
    }

    private Future<Void> open(String peer, String ticket) {
        var options = MasterAddress.parse(peer)
                .request(PATH + "?from=" + URLEncoder.encode(self(), StandardCharsets.UTF_8))
                .putHeader("connection", "Upgrade")
                .putHeader("upgrade", PROTOCOL)
                .setTimeout(TIMEOUT_MILLIS);
        return masters.request(options)
                .compose(request -> request.exceptionHandler(
                                error -> LOG.debug("The grid tunnel to master {} failed.", peer, error))
                        .connect()
                        .compose(response -> {
                            if (response.statusCode() != 101) {
                                request.connection().close();
                                return Future.failedFuture("status " + response.statusCode());
                            }
                            outgoing.put(
                                    ticket, track(response.netSocket(), peer).pause());
                            vertx.setTimer(
                                    TIMEOUT_MILLIS,
                                    timer -> Optional.ofNullable(outgoing.remove(ticket))
                                            .ifPresent(NetSocket::close));
                            return Future.<Void>succeededFuture();
                        }));
    }

    private Future<NetServer> relay() {
        if (relay == null || relay.failed()) {
            relay = vertx.createNetServer()
                    .connectHandler(this::readTicket)
                    .listen(0, InetAddress.getLoopbackAddress().getHostAddress());
        }
        return relay;
    }

    private void readTicket(NetSocket socket) {
        long timeout = vertx.setTimer(TIMEOUT_MILLIS, timer -> socket.close());
        var head = Buffer.buffer();
        socket.exceptionHandler(error -> socket.close()).handler(bytes -> {
            if (head.appendBuffer(bytes).length() < TICKET_BYTES) {
                return;
            }
            vertx.cancelTimer(timeout);
            var tunnel = outgoing.remove(head.getString(0, TICKET_BYTES));
            if (tunnel == null) {
                socket.close();
            } else {
                tunnel.write(head.getBuffer(TICKET_BYTES, head.length()));
                splice(socket, tunnel);
            }
        });
    }

    /** Handles {@link #PATH}, after the caller was authenticated as a master. */
    public void handle(RoutingContext routing) {
        var request = routing.request();
        var peer = request.getParam("from", "");
        int port = memberPort;
        if (!PROTOCOL.equals(request.getHeader("upgrade")) || !peers().contains(peer)) {
            reject(routing, 403, "This path only accepts grid connections from the other masters.");
            return;
        }
        request.pause();
        var connected = port == 0 ? Future.<NetSocket>failedFuture("no member") : local.connect(port, LOOPBACK);
        connected.onFailure(error -> reject(routing, 503, "The grid is not running on this master."));
        connected.onSuccess(member -> {
            var ticket = UUID.randomUUID().toString();
            incoming.add(ticket);
            vertx.setTimer(INCOMING_TICKET_MILLIS, timer -> incoming.remove(ticket));
            member.pause().write(ticket);
            request.response().putHeader("connection", "Upgrade").putHeader("upgrade", PROTOCOL);
            request.toNetSocket()
                    .onSuccess(tunnel -> splice(member, track(tunnel, peer)))
                    .onFailure(error -> member.close());
        });
    }

    private static void reject(RoutingContext routing, int status, String message) {
        routing.request().resume();
        routing.response().setStatusCode(status);
        routing.json(new JsonObject().put("message", message));
    }

    @Override
    public void accept(Socket socket) throws IOException {
        socket.setSoTimeout(TIMEOUT_MILLIS);
        var ticket = new String(socket.getInputStream().readNBytes(TICKET_BYTES), StandardCharsets.US_ASCII);
        socket.setSoTimeout(0);
        if (!incoming.remove(ticket)) {
            LOG.warn("Rejected a connection to the grid port that did not come from a master.");
            throw new IOException("Invalid ticket.");
        }
    }

    private static void splice(NetSocket one, NetSocket other) {
        pipe(one, other);
        pipe(other, one);
    }

    /** Hazelcast closes its connections with a reset, which is not worth logging. */
    private static void pipe(NetSocket from, NetSocket to) {
        from.pipeTo(to).onComplete(done -> from.exceptionHandler(error -> {}).close());
    }
}
