package io.moorage.link;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/**
 * The sending half of a connection. It encodes a message only when the socket has room, so that a burst of large
 * messages does not look like a peer that has stopped reading. One thread only.
 */
public final class FrameSender<M extends LinkMessage> {
    /** With this many bytes unsent in the socket, further messages wait. */
    static final int WINDOW_BYTES = 4 * 1024 * 1024;

    static final long WAITING_BYTES_MAX = 64L * 1024 * 1024;
    static final int WAITING_MESSAGES_MAX = 100_000;

    /** The codec and the socket of a connection. */
    public interface Port<M> {
        /** Returns the next frame, or empty if it would exceed {@link LinkProtocol#FRAME_BYTES_MAX}. */
        Optional<byte[]> encode(M message);

        /** Writes a frame, and calls back when it has been sent or the connection has closed. */
        void write(byte[] frame, Runnable done);

        /** Returns the smaller messages, if any, to send instead of one that exceeds a frame. */
        List<M> replace(M message);
    }

    private record Waiting<M>(M message, long bytes) {}

    private final Port<M> port;
    private final EncodedSize size;
    private final ArrayDeque<Waiting<M>> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private long unsentBytes;
    private boolean flushing;

    public FrameSender(Port<M> port, EncodedSize size) {
        this.port = port;
        this.size = size;
    }

    /** Sends a message after the earlier ones. Returns false if so much is waiting that the connection should close. */
    public boolean send(M message) {
        // The sender's state holds the content of these anyway, and bounds it.
        boolean held = message instanceof ToAgent.Launch || message instanceof ToMaster.StatusUpdates;
        long bytes = held || unsentBytes < WINDOW_BYTES ? 0 : size.of(message);
        waiting.add(new Waiting<>(message, bytes));
        waitingBytes += bytes;
        flush();
        return waitingBytes <= WAITING_BYTES_MAX && waiting.size() <= WAITING_MESSAGES_MAX;
    }

    /** Returns the number of messages that wait for room in the socket. */
    public int waiting() {
        return waiting.size();
    }

    /** Discards the waiting messages, because the connection is closing. */
    public void clear() {
        waiting.clear();
        waitingBytes = 0;
    }

    private void flush() {
        if (flushing) {
            return; // A write may complete at once.
        }
        flushing = true;
        try {
            while (unsentBytes < WINDOW_BYTES && !waiting.isEmpty()) {
                var next = waiting.remove();
                waitingBytes -= next.bytes();
                port.encode(next.message())
                        .ifPresentOrElse(
                                this::write,
                                () -> port.replace(next.message())
                                        .reversed()
                                        .forEach(part -> waiting.addFirst(new Waiting<>(part, 0))));
            }
        } finally {
            flushing = false;
        }
    }

    private void write(byte[] frame) {
        int length = frame.length;
        unsentBytes += length;
        port.write(frame, () -> {
            unsentBytes -= length;
            flush();
        });
    }
}
