package io.moorage.agent.keeper;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Serializes access to the keeper's state. Work runs on the thread that brings it, because handing it to another thread
 * would cost two context switches per request.
 */
final class KeeperLock {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final ReentrantLock lock = new ReentrantLock(true);
    private final Condition changed = lock.newCondition();
    private final BooleanSupplier needsPolling;
    private final Consumer<String> report;
    private boolean stopped;

    KeeperLock(BooleanSupplier needsPolling, Consumer<String> report) {
        this.needsPolling = needsPolling;
        this.report = report;
    }

    /** Runs the work under the lock, unless the keeper has stopped. */
    void run(Runnable work) {
        lock.lock();
        try {
            boolean wasPolling = needsPolling.getAsBoolean();
            if (!stopped) {
                guarded(work);
            }
            if (stopped || (!wasPolling && needsPolling.getAsBoolean())) {
                changed.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Must be called from within {@link #run}. */
    void stop() {
        stopped = true;
    }

    /** Blocks until the keeper stops, and meanwhile polls under the lock whenever that is needed. */
    void pollUntilStopped(Runnable poll) throws InterruptedException {
        lock.lock();
        try {
            while (!stopped) {
                if (needsPolling.getAsBoolean()) {
                    guarded(poll);
                    var unused = changed.awaitNanos(POLL_NANOS);
                } else {
                    changed.await();
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** The keeper survives its own bugs, because exiting would lose the exit statuses of unrelated tasks. */
    private void guarded(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | OutOfMemoryError e) {
            report.accept("Internal error in the keeper (this is a bug): " + e);
        }
    }
}
