package io.moorage.master.plugins;

import java.time.Duration;

/**
 * The clock for a plugin's deadlines. It counts the time that the plugin computes or blocks, and discounts time lost
 * to a busy host, garbage collection, class loading or a suspended process. The watchdog advances it; any thread may read it.
 *
 * <p>Allocators and plugin hosts that an operator starts get no discount for CPU waits.
 */
final class PluginClock {
    /** A longer gap between two samples means that the watchdog could not run either. */
    private static final long GAP_NANOS_MAX =
            Duration.ofMillis(PluginHost.WATCH_MILLIS + 50).toNanos();

    /** A thread that is deadlocked in class initialization looks runnable, so the clock never stops entirely. */
    private static final int SLOWDOWN_MAX = 60;

    /** A process can be killed safely, so a running scheduler in one misses its deadline after at most this multiple of it. */
    private static final int PROCESS_SLOWDOWN_MAX = 3;

    /** Loading and listing take longer with more state. Each such amount adds the length of a deadline to it. */
    private static final long STATE_BYTES_PER_DEADLINE = 16L * 1024 * 1024;

    private long nanos;

    /**
     * A plugin's activity since the previous sample.
     *
     * @param runnable whether it is using or waiting for a CPU
     * @param loading whether classes were loaded, which on a slow CPU makes a first callback take many seconds
     */
    record Sample(long elapsedNanos, long cpuNanos, boolean runnable, boolean loading) {}

    /** Adds the plugin's part of a sample. {@code strict} is for the events of a scheduler in a process of this master. */
    synchronized void advance(Sample sample, long stateBytes, boolean strict) {
        long elapsed = Math.min(sample.elapsedNanos(), GAP_NANOS_MAX);
        long computed = sample.loading() ? 0 : sample.cpuNanos();
        long least = elapsed / (strict ? PROCESS_SLOWDOWN_MAX : SLOWDOWN_MAX);
        long charged = sample.runnable() ? Math.clamp(computed, least, elapsed) : elapsed;
        nanos += charged / (1 + stateBytes / STATE_BYTES_PER_DEADLINE);
    }

    synchronized long nanos() {
        return nanos;
    }
}
