package io.moorage.cli.client;

import io.moorage.trust.MasterTransport;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/** Writes the binary body of a request. */
final class RequestBody {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final long CHECK_SECONDS = 5;
    private static final long STALL_NANOS_MAX = Duration.ofMinutes(1).toNanos();

    private RequestBody() {}

    /**
     * Throws an {@link UncheckedIOException} if the content cannot be read, and an {@link IOException} if the connection fails or
     * stalls. A socket has no write timeout, but interrupting a virtual thread closes the socket on which it is blocked.
     */
    static void stream(HttpURLConnection connection, long length, InputStream content) throws IOException {
        var out = MasterTransport.body(connection, "application/octet-stream", length);
        var activeNanos = new AtomicLong(System.nanoTime());
        var copy = new FutureTask<>(() -> {
            var buffer = new byte[BUFFER_BYTES];
            for (int count; (count = read(content, buffer)) > 0; activeNanos.set(System.nanoTime())) {
                out.write(buffer, 0, count);
            }
            out.close();
            return length;
        });
        Thread.ofVirtual().name("request-body").start(copy);
        try {
            await(copy, activeNanos);
        } catch (IOException | RuntimeException e) {
            copy.cancel(true);
            connection.disconnect();
            throw e;
        }
    }

    private static int read(InputStream content, byte[] buffer) {
        try {
            return content.readNBytes(buffer, 0, buffer.length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void await(FutureTask<Long> copy, AtomicLong activeNanos) throws IOException {
        while (System.nanoTime() - activeNanos.get() < STALL_NANOS_MAX) {
            try {
                copy.get(CHECK_SECONDS, TimeUnit.SECONDS);
                return;
            } catch (TimeoutException running) {
                // The loop checks its progress.
            } catch (ExecutionException e) {
                if (e.getCause() instanceof UncheckedIOException unreadable) {
                    throw unreadable;
                }
                throw e.getCause() instanceof IOException broken ? broken : new IOException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }
        throw new SocketTimeoutException("Write timed out");
    }
}
