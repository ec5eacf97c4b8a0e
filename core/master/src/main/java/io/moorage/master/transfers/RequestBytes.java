package io.moorage.master.transfers;

import io.moorage.master.server.HttpException;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The body of a request as a blocking stream. The sender waits while it is not read. Create it on the request's event loop. */
public final class RequestBytes extends InputStream {
    /** A chunk has at most one TLS record, or 64 KiB. */
    private static final int WINDOW_CHUNKS = 32;

    private static final long SILENCE_SECONDS_MAX = 120;

    private static final long UNKNOWN_LENGTH = Long.MAX_VALUE;

    private final HttpServerRequest request;
    private final Context context = Vertx.currentContext();
    private final BlockingQueue<Optional<Buffer>> chunks = new LinkedBlockingQueue<>();
    private final long length;
    private Buffer chunk = Buffer.buffer();
    private int position;
    private int taken;
    private long left;
    private volatile boolean broken;

    /** Throws an {@link HttpException} if the request does not state its length. */
    public RequestBytes(HttpServerRequest request) {
        this(
                request,
                statedLength(request)
                        .orElseThrow(() -> new HttpException(411, "The request needs a Content-Length header.")));
    }

    /** Also accepts a chunked body, whose {@link #length} is unknown. */
    public static RequestBytes ofAnyLength(HttpServerRequest request) {
        return new RequestBytes(request, statedLength(request).orElse(request.isEnded() ? 0 : UNKNOWN_LENGTH));
    }

    private static Optional<Long> statedLength(HttpServerRequest request) {
        return Optional.ofNullable(request.getHeader("content-length")).map(Long::valueOf);
    }

    private RequestBytes(HttpServerRequest request, long length) {
        this.request = request;
        this.length = length;
        left = length;
        if (!request.isEnded()) {
            if (length == UNKNOWN_LENGTH) {
                // An empty chunk marks the end, as in HTTP/1.1.
                request.endHandler(nothing -> chunks.add(Optional.of(Buffer.buffer())));
            }
            request.pause()
                    .handler(this::receive)
                    .exceptionHandler(error -> chunks.add(Optional.empty()))
                    .fetch(WINDOW_CHUNKS);
        }
        if ("100-continue".equalsIgnoreCase(request.getHeader("expect"))) {
            request.response().writeContinue();
        }
    }

    private void receive(Buffer next) {
        if (next.length() > 0) {
            chunks.add(Optional.of(next));
        } else {
            request.fetch(1);
        }
    }

    public long length() {
        return length;
    }

    /** Returns whether a read has failed, which is the fault of the sender or the network. */
    public boolean isBroken() {
        return broken;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    /** Blocks only for the first byte. */
    @Override
    public int read(byte[] target, int offset, int wanted) throws IOException {
        int count = 0;
        while (count < wanted && left > 0 && (count == 0 || position < chunk.length() || !chunks.isEmpty())) {
            if (position == chunk.length()) {
                nextChunk();
            }
            int some = Math.min(wanted - count, chunk.length() - position);
            chunk.getBytes(position, position + some, target, offset + count);
            position += some;
            count += some;
            left -= some;
        }
        return count == 0 && wanted > 0 ? -1 : count;
    }

    private void nextChunk() throws IOException {
        try {
            var next = broken ? null : chunks.poll(SILENCE_SECONDS_MAX, TimeUnit.SECONDS);
            if (next == null || next.isEmpty()) {
                broken = true;
                throw new IOException(
                        length == UNKNOWN_LENGTH
                                ? "the sender stopped before the end"
                                : "the sender stopped %d bytes before the end".formatted(left));
            }
            chunk = next.get();
            left = length == UNKNOWN_LENGTH && chunk.length() == 0 ? 0 : left;
            position = 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the master is stopping");
        }
        if (++taken == WINDOW_CHUNKS / 2) {
            taken = 0;
            context.runOnContext(nothing -> request.fetch(WINDOW_CHUNKS / 2));
        }
    }

    /** Ignores the rest of the body, so that a sender who reads only afterwards gets the response. */
    public void discard() {
        context.runOnContext(nothing -> {
            chunks.add(Optional.empty());
            if (!request.isEnded()) {
                request.handler(ignored -> {});
            }
            request.resume();
        });
    }

    /** Closes the connection, unless the whole body has been read. */
    @Override
    public void close() {
        if (left > 0) {
            context.runOnContext(nothing -> request.connection().close());
        }
        discard();
    }
}
