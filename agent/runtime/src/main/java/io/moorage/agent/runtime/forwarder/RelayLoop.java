package io.moorage.agent.runtime.forwarder;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A thread that serves many relays. A message then wakes at most one thread, where a virtual thread needs its poller's too. */
final class RelayLoop {
    /** A slow reader's connection keeps up to this much on the heap. */
    private static final int BUFFER_BYTES = 8192;

    private static final Duration CHECK_EVERY = Duration.ofSeconds(1);

    private final Selector selector = Selector.open();
    private final Queue<Relay> added = new ConcurrentLinkedQueue<>();

    RelayLoop() throws IOException {}

    /** Blocks until both directions have ended and the sockets are closed. */
    void relay(SocketChannel client, SocketChannel instance, Traffic traffic) throws InterruptedException {
        var relay = new Relay(client, instance, traffic);
        added.add(relay);
        selector.wakeup();
        relay.awaitClosed();
    }

    /** Runs until the thread is interrupted. */
    void run() {
        var buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        long checkedAt = System.nanoTime();
        try (selector) {
            while (!Thread.currentThread().isInterrupted()) {
                selector.select(
                        key -> {
                            if (key.isValid()) {
                                ((Relay) key.attachment()).advance(key, buffer);
                            }
                        },
                        selector.keys().isEmpty() ? 0 : CHECK_EVERY.toMillis());
                while (!added.isEmpty()) {
                    added.remove().register(selector);
                }
                if (System.nanoTime() - checkedAt >= CHECK_EVERY.toNanos()) {
                    checkedAt = System.nanoTime();
                    for (var key : selector.keys()) {
                        if (key.isValid()) {
                            ((Relay) key.attachment()).checkHost(key);
                        }
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
