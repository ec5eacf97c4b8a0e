package io.moorage.master.server;

import io.netty.handler.ssl.NotSslRecordException;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells of connections that ended before a request: somebody who speaks no TLS, or does not believe this master. Ten seconds apart, for scanners knock often. */
final class BrokenHandshakes {
    private static final Logger LOG = LoggerFactory.getLogger(BrokenHandshakes.class);
    private static final long APART_NANOS = 10_000_000_000L;

    private final AtomicLong told = new AtomicLong(System.nanoTime() - APART_NANOS);

    /** From any event loop. */
    void tell(Throwable error) {
        long last = told.get();
        long now = System.nanoTime();
        if (now - last >= APART_NANOS && told.compareAndSet(last, now)) {
            LOG.info("A connection closed before its first request: {}", describe(error));
        }
    }

    /** Only the JDK's handshake errors are quoted; a decoder's message contains the bytes that it received. */
    private static String describe(Throwable error) {
        for (var cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof NotSslRecordException) {
                return "the client did not use TLS. Use https:// in its address.";
            }
            if (cause instanceof SSLHandshakeException) {
                return String.valueOf(cause.getMessage());
            }
        }
        return error.getClass().getSimpleName();
    }
}
