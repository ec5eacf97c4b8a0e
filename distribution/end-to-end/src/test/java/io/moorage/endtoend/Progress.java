package io.moorage.endtoend;

import java.util.concurrent.atomic.AtomicInteger;

/** The number of cycles that a {@link SoakActivity} has completed. */
final class Progress {
    private final AtomicInteger completed = new AtomicInteger();
    private int checked;

    void advance() {
        completed.incrementAndGet();
    }

    /** Waits unless a cycle has completed since the previous call. */
    void awaitMore(String what) {
        FaultCluster.await(what, () -> completed.get() > checked);
        checked = completed.get();
    }

    int count() {
        return completed.get();
    }
}
