package io.moorage.agent.runtime.health;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Repeats a probe that timed out while the agent itself was paused or starved, because that says nothing about the task. */
final class PauseTolerantProbe {
    /** A hung task must fail its check even on a host that never recovers. */
    static final int ATTEMPTS_MAX = 3;

    private static final long TICK_NANOS = Duration.ofMillis(100).toNanos();

    private final ScheduledExecutorService timer;
    private final LongSupplier nanoTime;
    private long tickedNanos;
    private long pausedNanos;

    PauseTolerantProbe(ScheduledExecutorService timer, LongSupplier nanoTime) {
        this.timer = timer;
        this.nanoTime = nanoTime;
    }

    /** @throws RejectedExecutionException if the timer was shut down */
    ProbeResult run(Duration timeout, Supplier<ProbeResult> probe) {
        for (int attempt = 1; ; attempt++) {
            long start = reset();
            var ticks = timer.scheduleWithFixedDelay(this::tick, TICK_NANOS, TICK_NANOS, TimeUnit.NANOSECONDS);
            ProbeResult result;
            try {
                result = probe.get();
            } finally {
                ticks.cancel(false);
            }
            boolean timedOut = !result.works() && nanoTime.getAsLong() - start >= timeout.toNanos() * 0.9;
            if (!timedOut || tick() < timeout.toNanos() / 4 || attempt == ATTEMPTS_MAX) {
                return result;
            }
        }
    }

    private synchronized long reset() {
        pausedNanos = 0;
        tickedNanos = nanoTime.getAsLong();
        return tickedNanos;
    }

    /** Returns for how long the agent did not run during this attempt. */
    synchronized long tick() {
        long now = nanoTime.getAsLong();
        pausedNanos += Math.max(0, now - tickedNanos - 2 * TICK_NANOS);
        tickedNanos = now;
        return pausedNanos;
    }
}
