package io.moorage.master.transfers;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.io.InputStream;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the body of a response from a blocking stream, no faster than the receiver reads it. */
public final class ResponseBytes {
    private static final Logger LOG = LoggerFactory.getLogger(ResponseBytes.class);
    private static final int BUFFER_BYTES = 128 << 10;
    private static final int WINDOW_BUFFERS = 3;

    private ResponseBytes() {}

    /** Calls {@link #copy} on another thread, for a stream that blocks only on the network. */
    public static void send(HttpServerRequest request, long length, InputStream body, Runnable done) {
        Thread.ofVirtual().name("response-bytes").start(() -> {
            try {
                copy(request, OptionalLong.of(length), body);
            } finally {
                done.run();
            }
        });
    }

    /** Sends a stream of the type {@code application/octet-stream}. */
    public static void copy(HttpServerRequest request, OptionalLong length, InputStream body) {
        copy(request, "application/octet-stream", length, body);
    }

    /** Sends and closes the stream. After a failure it closes the connection, so that a part cannot pass for the whole. Blocks. */
    @SuppressWarnings("ThreadPriorityCheck") // A yield of a virtual thread frees its carrier.
    public static void copy(HttpServerRequest request, String type, OptionalLong length, InputStream body) {
        var response = request.response();
        var window = new Semaphore(WINDOW_BUFFERS);
        var failed = new AtomicBoolean();
        try (body) {
            response.putHeader("content-type", type).putHeader("cache-control", "no-store");
            length.ifPresentOrElse(
                    bytes -> response.putHeader("content-length", Long.toString(bytes)),
                    () -> response.setChunked(true));
            var buffer = new byte[BUFFER_BYTES];
            for (int count; !request.method().equals(HttpMethod.HEAD) && (count = body.read(buffer)) >= 0; ) {
                window.acquire();
                if (failed.get() || response.closed()) {
                    throw new IOException("the receiver has closed the connection");
                }
                response.write(Buffer.buffer(count).appendBytes(buffer, 0, count))
                        .onComplete(written -> {
                            failed.compareAndSet(false, written.failed());
                            window.release();
                        });
                // Virtual threads are not preempted, and control work runs on them too.
                Thread.yield();
            }
            response.end();
        } catch (IOException | InterruptedException | RuntimeException e) {
            LOG.debug("The response to '{}' broke off: {}", request.path(), e.toString());
            request.connection().close();
        }
    }
}
