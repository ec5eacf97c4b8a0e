package io.moorage.agent.daemon;

import java.util.concurrent.TimeUnit;

/**
 * The time allowed for opening a link, with its TLS handshake. It starts short, so that a frozen master is skipped soon,
 * and doubles while attempts time out, so that a slow host still connects. Not thread-safe.
 */
final class ConnectTimeout {
    static final long MILLIS_MIN = 10_000;
    static final long MILLIS_MAX = 80_000;

    private long millis = MILLIS_MIN;

    long millis() {
        return millis;
    }

    /** Records an attempt that got no response. */
    void failedAfter(long elapsedNanos) {
        if (TimeUnit.NANOSECONDS.toMillis(elapsedNanos) >= millis * 0.9) {
            millis = Math.min(MILLIS_MAX, 2 * millis);
        }
    }

    /** Records that a master responded, whether or not it accepted the link. */
    void responded() {
        millis = MILLIS_MIN;
    }
}
