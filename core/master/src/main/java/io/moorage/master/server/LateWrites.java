package io.moorage.master.server;

import io.moorage.engine.registry.PauseWatch;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Recognizes writes that waited through a pause of this process. Their clients may have given up and made later changes,
 * which such a write would undo. Thread-safe.
 */
public final class LateWrites implements AutoCloseable {
    /** The end of a connection is read only after the request that precedes it. */
    private static final long CLOSE_NOTICED_MILLIS = 100;

    private final PauseWatch watch;
    private volatile boolean closed;

    public LateWrites(LongSupplier nanoTime) {
        watch = new PauseWatch(nanoTime);
    }

    /** Starts a thread of its own, because a busy event loop would look like a pause. */
    public void start() {
        Thread.ofPlatform().daemon().name("pause-watch").start(() -> {
            while (!closed) {
                tick();
                LockSupport.parkNanos(PauseWatch.TICK.toNanos());
            }
        });
    }

    synchronized void tick() {
        watch.tick();
    }

    static boolean isWrite(HttpServerRequest request) {
        return !request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD);
    }

    /** Returns whether the request is a write that may have waited through a pause. */
    boolean includes(HttpServerRequest request) {
        return isWrite(request) && justResumed();
    }

    private synchronized boolean justResumed() {
        return watch.justResumed();
    }

    /** Passes the request to the next handler, unless it is a late write whose client has gone. */
    void dropAbandoned(RoutingContext context) {
        var request = context.request();
        if (!includes(request)) {
            context.next();
            return;
        }
        request.pause();
        context.vertx().setTimer(CLOSE_NOTICED_MILLIS, timer -> {
            if (!context.response().closed()) {
                request.resume();
                context.next();
            }
        });
    }

    @Override
    public void close() {
        closed = true;
    }
}
