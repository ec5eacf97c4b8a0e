package io.moorage.registry;

import io.moorage.engine.registry.PauseBackoff;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's timeouts for replacing a leader and for stepping down. They grow after pauses of this process or of its
 * peers, and shrink again. Safety does not depend on them: the {@link Lease} is fixed. Thread-safe.
 */
final class ElectionTimeouts {
    static final long TICK_MILLIS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(ElectionTimeouts.class);
    private static final long LOGGED_STEP_MILLIS = 2_000;

    private final LongSupplier nanoTime;
    private final PauseBackoff backoff;
    private boolean ticking;
    private long tickNanos;
    private long ownPauseMillis;
    private long resumedNanos;

    ElectionTimeouts(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        backoff = new PauseBackoff(nanoTime);
        resumedNanos = nanoTime.getAsLong();
    }

    /**
     * Detects a pause of this process. Must be called every {@link #TICK_MILLIS}. Readers call it too, because after a
     * pause they may run before the ticking thread.
     */
    synchronized void tick() {
        long now = nanoTime.getAsLong();
        long late = ticking ? TimeUnit.NANOSECONDS.toMillis(now - tickNanos) - TICK_MILLIS : 0;
        ticking = true;
        tickNanos = now;
        if (late > TICK_MILLIS) {
            observe("This master was paused", late);
        }
        if (late > RaftSettings.ELECTION_MILLIS_MIN) {
            ownPauseMillis = late;
            resumedNanos = now;
        }
    }

    /** Records that the leader, or the majority of a leader, responded again after a silence. */
    synchronized void silenceEnded(long silenceMillis) {
        observe("Other masters were silent", silenceMillis - RaftSettings.HEARTBEAT_MILLIS);
    }

    private void observe(String what, long millis) {
        long before = backoff.extensionMillis();
        backoff.observe(millis);
        long after = backoff.extensionMillis();
        if (after / LOGGED_STEP_MILLIS > before / LOGGED_STEP_MILLIS) {
            LOG.info("{} for {} ms; extending the election timeout by {} ms for a few minutes.", what, millis, after);
        }
    }

    /** What is added to every timeout. */
    synchronized long extensionMillis() {
        tick();
        return backoff.extensionMillis();
    }

    /** Returns a peer's silence without the last long pause of this process, during which no response could arrive. */
    synchronized long withoutOwnPause(long silenceMillis) {
        tick();
        long sinceResume = TimeUnit.NANOSECONDS.toMillis(tickNanos - resumedNanos);
        return Math.min(silenceMillis, Math.max(sinceResume, silenceMillis - ownPauseMillis));
    }
}
