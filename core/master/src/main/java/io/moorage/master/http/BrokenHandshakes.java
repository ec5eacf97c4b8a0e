package io.moorage.master.http;

import java.util.concurrent.atomic.AtomicLong;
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
            LOG.info("A connection closed before its first request: {}", error.getMessage());
        }
    }
}
