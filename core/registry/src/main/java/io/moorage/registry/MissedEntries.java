package io.moorage.registry;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The end of the entries that were committed while this member received nothing from a leader. Heartbeats and entries use separate
 * connections, so after a partition the heartbeats can return long before TCP sends the entries again. Thread-safe.
 */
final class MissedEntries {
    private static final long SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(RaftSettings.ELECTION_MILLIS_MAX);

    /** The first requests after a silence may have been sent at its start. Later ones do not count, or a busy leader would outrun us. */
    private static final long BACKLOG_NANOS = TimeUnit.MILLISECONDS.toNanos(2 * RaftSettings.HEARTBEAT_MILLIS);

    private final LongSupplier nanoTime;
    private long lastRequest;
    private long backlogEnd;
    private long lastIndex = -1;

    MissedEntries(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        lastRequest = nanoTime.getAsLong();
        backlogEnd = lastRequest;
    }

    /** Records a leader's request, with its commit index. */
    synchronized void received(long commitIndex) {
        long now = nanoTime.getAsLong();
        if (now - lastRequest > SILENCE_NANOS) {
            backlogEnd = now + BACKLOG_NANOS;
        }
        if (now - backlogEnd < 0) {
            lastIndex = Math.max(lastIndex, commitIndex);
        }
        lastRequest = now;
    }

    /** Returns the index of the last such entry, or -1. */
    synchronized long lastIndex() {
        return lastIndex;
    }
}
