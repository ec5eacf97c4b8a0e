package io.moorage.agent.runtime.forwarder;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CountDownLatch;
import jdk.net.ExtendedSocketOptions;

/**
 * Copies bytes between two sockets, on the thread of a {@link RelayLoop}. Each direction ends by itself, and reads only as fast as
 * it can write.
 *
 * <p>A client's own TCP timeouts only reach the forwarder. So it is reset once the instance's host has been silent for about 25 s.
 */
final class Relay {
    private static final int KEEPALIVE_IDLE_SECONDS = 10;
    private static final int KEEPALIVE_INTERVAL_SECONDS = 5;
    private static final int KEEPALIVE_PROBES = 3;

    /** Their pauses double from 0.2 s. {@code TCP_USER_TIMEOUT} would also end the connection of an instance that reads slowly. */
    private static final int RETRANSMISSIONS_MAX = 7;

    private static final int READS_PER_TURN = 16;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final SocketChannel client;
    private final SocketChannel instance;
    private final Traffic traffic;
    private final Direction requests;
    private final Direction responses;
    private final CountDownLatch closed = new CountDownLatch(1);

    private final class Direction {
        final SocketChannel from;
        final SocketChannel to;
        ByteBuffer unsent = NOTHING;
        boolean ended;

        Direction(SocketChannel from, SocketChannel to) {
            this.from = from;
            this.to = to;
        }

        void read(ByteBuffer buffer) throws IOException {
            for (int turn = 0; turn < READS_PER_TURN && reads(); turn++) {
                int count = from.read(buffer.clear());
                if (count < 0) {
                    ended = true;
                    to.shutdownOutput();
                } else if (count > 0) {
                    traffic.received(from.equals(client));
                    write(buffer.flip());
                }
                if (count < buffer.capacity()) {
                    return;
                }
            }
        }

        /** After a failure, the other direction still delivers what the peer sent before it closed, such as an error. */
        void write(ByteBuffer bytes) {
            try {
                to.write(bytes);
                unsent = bytes.hasRemaining()
                        ? ByteBuffer.allocate(bytes.remaining()).put(bytes).flip()
                        : NOTHING;
            } catch (IOException peerClosed) {
                unsent = NOTHING;
                ended = true;
            }
        }

        boolean reads() {
            return !ended && !unsent.hasRemaining();
        }
    }

    Relay(SocketChannel client, SocketChannel instance, Traffic traffic) {
        this.client = client;
        this.instance = instance;
        this.traffic = traffic;
        requests = new Direction(client, instance);
        responses = new Direction(instance, client);
    }

    void register(Selector selector) {
        try {
            client.setOption(StandardSocketOptions.TCP_NODELAY, true)
                    .configureBlocking(false)
                    .register(selector, SelectionKey.OP_READ, this);
            instance.setOption(StandardSocketOptions.TCP_NODELAY, true)
                    .setOption(StandardSocketOptions.SO_KEEPALIVE, true)
                    .setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_IDLE_SECONDS)
                    .setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, KEEPALIVE_INTERVAL_SECONDS)
                    .setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, KEEPALIVE_PROBES)
                    .configureBlocking(false)
                    .register(selector, SelectionKey.OP_READ, this);
        } catch (IOException broken) {
            abort();
        }
    }

    /** Serves the socket of a key that is ready. */
    void advance(SelectionKey key, ByteBuffer buffer) {
        var incoming = key.channel().equals(client) ? requests : responses;
        var outgoing = key.channel().equals(client) ? responses : requests;
        try {
            if (key.isWritable() && outgoing.unsent.hasRemaining()) {
                outgoing.write(outgoing.unsent);
            }
            if (key.isReadable()) {
                incoming.read(buffer);
            }
            if (incoming.ended && outgoing.ended) {
                client.close();
                instance.close();
                closed.countDown();
            } else {
                key.interestOps(interest(incoming, outgoing));
                incoming.to.keyFor(key.selector()).interestOps(interest(outgoing, incoming));
            }
        } catch (IOException broken) {
            abort();
        }
    }

    private static int interest(Direction incoming, Direction outgoing) {
        return (incoming.reads() ? SelectionKey.OP_READ : 0)
                | (outgoing.unsent.hasRemaining() ? SelectionKey.OP_WRITE : 0);
    }

    /** The kernel sends no keepalives while data is unacknowledged, and would retransmit that for a quarter of an hour. */
    void checkHost(SelectionKey key) {
        try {
            if (key.channel().equals(instance)
                    && traffic.awaitsResponse()
                    && Syscalls.retransmissions(instance) >= RETRANSMISSIONS_MAX) {
                abort();
            }
        } catch (IOException broken) {
            abort();
        }
    }

    void awaitClosed() throws InterruptedException {
        closed.await();
    }

    private void abort() {
        reset(client);
        reset(instance);
        closed.countDown();
    }

    /** Closes a socket so that its peer sees an error instead of the end of the stream. */
    static void reset(SocketChannel socket) {
        try (socket) {
            socket.setOption(StandardSocketOptions.SO_LINGER, 0);
        } catch (IOException alreadyClosed) {
            return;
        }
    }
}
