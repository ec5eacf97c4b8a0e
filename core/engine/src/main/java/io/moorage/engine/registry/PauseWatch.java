package io.moorage.engine.registry;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Detects that this process has just resumed from a pause. Requests carry no time of arrival, so any request that is read
 * then may have waited in a socket's buffer for the whole pause. Not thread-safe.
 */
public final class PauseWatch {
    public static final Duration TICK = Duration.ofMillis(100);

    private static final long PAUSE_NANOS_MIN = Duration.ofSeconds(1).toNanos();

    /** The time that a resumed process may need to read all requests that have waited. */
    private static final long CATCH_UP_NANOS = Duration.ofSeconds(2).toNanos();

    private final LongSupplier nanoTime;
    private long tickNanos;
    private long caughtUpNanos;

    public PauseWatch(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        tickNanos = nanoTime.getAsLong();
        caughtUpNanos = tickNanos;
    }

    /** Must be called every {@link #TICK}. */
    public void tick() {
        long now = nanoTime.getAsLong();
        if (now - tickNanos >= PAUSE_NANOS_MIN) {
            caughtUpNanos = now + CATCH_UP_NANOS;
        }
        tickNanos = now;
    }

    /** Returns whether a request that is read now may have waited through a pause. */
    public boolean justResumed() {
        tick(); // After a pause, a reader may run before the ticking thread.
        return tickNanos - caughtUpNanos < 0;
    }
}
