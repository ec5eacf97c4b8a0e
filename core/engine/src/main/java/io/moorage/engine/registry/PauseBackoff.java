package io.moorage.engine.registry;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * How much longer a failure detector waits after it has seen pauses: of its own process, or of a peer that was silent
 * and then responded again. Not thread-safe.
 */
public final class PauseBackoff {
    /** The largest extension. A longer silence is an outage that no extension would have bridged, and is ignored. */
    public static final long MILLIS_MAX = 10_000;

    /** Pauses up to this length are normal, and the timeouts allow for them. */
    private static final long TOLERATED_MILLIS = 400;

    /** The next pause may be longer than the last, and may overlap with that of another master. */
    private static final int FACTOR = 4;

    private static final long HOLD_NANOS = Duration.ofMinutes(2).toNanos();
    private static final double HALF_LIFE_NANOS = Duration.ofSeconds(30).toNanos();

    private final LongSupplier nanoTime;
    private long peakMillis;
    private long peakNanos;

    public PauseBackoff(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        peakNanos = nanoTime.getAsLong();
    }

    /** Records a pause that has ended. */
    public void observe(long pauseMillis) {
        long wanted = Math.min(MILLIS_MAX, FACTOR * (pauseMillis - TOLERATED_MILLIS));
        if (pauseMillis <= MILLIS_MAX && wanted >= extensionMillis()) {
            peakMillis = wanted;
            peakNanos = nanoTime.getAsLong();
        }
    }

    /** Stays level for two minutes after a pause, then halves every 30 seconds. */
    public long extensionMillis() {
        long decaying = Math.max(0, nanoTime.getAsLong() - peakNanos - HOLD_NANOS);
        return (long) (peakMillis * Math.pow(0.5, decaying / HALF_LIFE_NANOS));
    }
}
