package io.moorage.master.plugins.runtime;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls a plugin's code on the plugin's thread, and knows for how long it has not returned.
 *
 * <p>A callback that never returns keeps its thread until the process exits.
 */
public final class CallbackGuard {
    private final LongSupplier deadlineClock;
    private @Nullable Thread inside;
    private long since;
    private long sinceOnDeadlineClock;
    private boolean late;

    /** Creates a guard whose calls become late by the given clock, in nanoseconds. */
    public CallbackGuard(LongSupplier deadlineClock) {
        this.deadlineClock = deadlineClock;
    }

    /** Code of a plugin: it may throw anything. */
    public interface Callback<T> {
        T call() throws Exception;
    }

    public <T> T call(Callback<T> callback) throws Exception {
        synchronized (this) {
            since = System.nanoTime();
            sinceOnDeadlineClock = deadlineClock.getAsLong();
            inside = Thread.currentThread();
        }
        try {
            return callback.call();
        } finally {
            // What it did to its thread's interrupt would end the thread; who wants that says Quit beside it.
            Thread.interrupted();
            synchronized (this) {
                inside = null;
                late = false;
            }
        }
    }

    /** Whether a call has lasted longer and has not returned since. */
    public synchronized boolean lasts(Duration time) {
        return inside != null && System.nanoTime() - since >= time.toNanos();
    }

    /** True once for each call that has lasted longer. */
    public synchronized boolean becameLate(Duration timeout) {
        if (late || !lasts(timeout) || deadlineClock.getAsLong() - sinceOnDeadlineClock < timeout.toNanos()) {
            return false;
        }
        late = true;
        return true;
    }

    /** Whether a call is late and has not returned since. */
    public synchronized boolean late() {
        return late;
    }

    /** Where the call is, a frame a line. */
    public synchronized String stack() {
        var stack = new StringBuilder();
        if (inside != null) {
            for (var frame : inside.getStackTrace()) {
                stack.append("\n    at ").append(frame);
            }
        }
        return stack.toString();
    }
}
