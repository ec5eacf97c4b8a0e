package io.moorage.master.agents;

import io.moorage.link.volume.MoveProtocol;
import io.moorage.link.volume.MoveProtocol.Side;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocketBase;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Copies messages between the two agents of one volume's move. See {@link MoveProtocol}. Thread-safe. */
final class MoveRelay {
    static final int PAIRING_INTERVALS_MAX = 300;

    /** A window of data and one of acknowledgements, with room for heartbeats. */
    private static final int QUEUED_MESSAGES_MAX = 2 * MoveProtocol.WINDOW + MoveProtocol.SILENT_INTERVALS_MAX;

    private final Map<Side, Peer> peers = new EnumMap<>(Side.class);
    private Optional<String> ended = Optional.empty();
    private int intervals;

    private static final class Peer {
        final WebSocketBase socket;
        final Context context = Vertx.currentContext();
        final AtomicInteger queued = new AtomicInteger();
        int silentIntervals;

        Peer(WebSocketBase socket) {
            this.socket = socket;
        }

        void send(Buffer message) {
            queued.incrementAndGet();
            context.runOnContext(nothing -> {
                if (!socket.isClosed()) {
                    socket.writeBinaryMessage(message).onComplete(done -> queued.decrementAndGet());
                }
            });
        }

        void close(String cause) {
            send(Buffer.buffer().appendByte(MoveProtocol.ERROR).appendString(cause));
            context.runOnContext(nothing -> socket.close());
        }
    }

    /** Adds an agent's connection. Call it on the socket's context. */
    synchronized void join(Side side, WebSocketBase socket) {
        var peer = new Peer(socket);
        if (peers.containsKey(side)) {
            end("the %s connected a second time".formatted(side.text()));
        }
        if (ended.isPresent()) {
            peer.close(ended.get());
            return;
        }
        peers.put(side, peer);
        var disconnected = "the %s disconnected".formatted(side.text());
        socket.binaryMessageHandler(message -> receive(side, peer, message));
        socket.exceptionHandler(error -> end(disconnected));
        socket.closeHandler(nothing -> end(disconnected));
        if (peers.size() == 2) {
            peers.values().forEach(each -> each.send(Buffer.buffer().appendByte(MoveProtocol.PAIRED)));
        }
    }

    private synchronized void receive(Side side, Peer from, Buffer message) {
        from.silentIntervals = 0;
        if (message.length() == 1 && message.getByte(0) == MoveProtocol.HEARTBEAT) {
            return;
        }
        var to = peers.get(side == Side.SOURCE ? Side.TARGET : Side.SOURCE);
        if (to == null
                || message.length() > 1 + MoveProtocol.PAYLOAD_BYTES_MAX
                || to.queued.get() >= QUEUED_MESSAGES_MAX) {
            end("the %s exceeded its flow control window".formatted(side.text()));
        } else {
            to.send(message);
        }
    }

    /** Call this once in each heartbeat interval. */
    synchronized void tick() {
        if (peers.size() < 2 && ++intervals > PAIRING_INTERVALS_MAX) {
            end("the other agent did not connect");
        }
        Map.copyOf(peers).forEach((side, peer) -> {
            if (++peer.silentIntervals > MoveProtocol.SILENT_INTERVALS_MAX) {
                end("the %s stopped responding".formatted(side.text()));
            } else if (peer.queued.get() == 0) {
                peer.send(Buffer.buffer().appendByte(MoveProtocol.HEARTBEAT));
            }
        });
    }

    /** Closes both connections after the messages that are on their way. An agent that joins later gets the cause too. */
    synchronized void end(String cause) {
        if (ended.isEmpty()) {
            ended = Optional.of(cause);
            peers.values().forEach(peer -> peer.close(cause));
            peers.clear();
        }
    }
}
