package io.moorage.agent.daemon;

import io.moorage.agent.daemon.volumes.copy.MoveConnector;
import io.moorage.agent.daemon.volumes.copy.RelayConnection;
import io.moorage.link.volume.MoveProtocol;
import io.moorage.link.volume.NamedVolume;
import io.vertx.core.Vertx;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** Connects to the leader's relay for volume moves, with the agent's certificate. Thread-safe; blocks. */
final class RelayConnector implements MoveConnector {
    private static final int CONNECTIONS_MAX = 1_024;
    private static final int CONNECT_MILLIS_MAX = 15_000;

    private final Vertx vertx;
    private final Supplier<Optional<AgentSettings.Address>> master;
    private final Optional<AgentIdentity> identity;
    private Optional<WebSocketClient> client = Optional.empty();

    RelayConnector(Vertx vertx, Supplier<Optional<AgentSettings.Address>> master, Optional<AgentIdentity> identity) {
        this.vertx = vertx;
        this.master = master;
        this.identity = identity;
    }

    @Override
    public RelayConnection connect(NamedVolume order, MoveProtocol.Side side) throws IOException {
        var address = master.get().orElseThrow(() -> new IOException("no master is connected"));
        var move = URLEncoder.encode(order.move().orElseThrow().id(), StandardCharsets.UTF_8);
        var options = new WebSocketConnectOptions()
                .setHost(address.host())
                .setPort(address.port())
                .setURI("%s?volume=%s&move=%s&side=%s".formatted(MoveProtocol.PATH, order.id(), move, side.text()))
                .setTimeout(CONNECT_MILLIS_MAX);
        var sockets = client();
        var opened = new CompletableFuture<RelayConnection>();
        // On the event loop, the handlers are set before the first message arrives.
        vertx.runOnContext(nothing -> sockets.connect(options)
                .map(socket -> new RelayConnection(socket, side, MoveProtocol.HEARTBEAT_INTERVAL))
                .onSuccess(opened::complete)
                .onFailure(opened::completeExceptionally));
        try {
            return awaitPeer(opened);
        } catch (IOException e) {
            var unused = opened.thenAccept(RelayConnection::close);
            throw e;
        }
    }

    private static RelayConnection awaitPeer(CompletableFuture<RelayConnection> opened) throws IOException {
        try {
            var connection = opened.get();
            connection.awaitPeer();
            return connection;
        } catch (ExecutionException e) {
            throw new IOException(
                    "cannot connect to the leader: "
                            + (e.getCause() instanceof UpgradeRejectedException rejected
                                    ? MasterLink.sentence(rejected)
                                    : e.getMessage()),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the move was cancelled");
        }
    }

    private synchronized WebSocketClient client() {
        if (client.isEmpty()) {
            var options = new WebSocketClientOptions()
                    .setConnectTimeout(CONNECT_MILLIS_MAX)
                    .setMaxConnections(CONNECTIONS_MAX)
                    .setMaxFrameSize(1 + MoveProtocol.PAYLOAD_BYTES_MAX)
                    .setMaxMessageSize(1 + MoveProtocol.PAYLOAD_BYTES_MAX);
            identity.ifPresent(held -> held.secure(options.setVerifyHost(false).setSendUnmaskedFrames(true)));
            client = Optional.of(vertx.createWebSocketClient(options));
        }
        return client.orElseThrow();
    }
}
