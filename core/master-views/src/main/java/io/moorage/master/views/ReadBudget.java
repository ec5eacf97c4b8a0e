package io.moorage.master.views;

import io.moorage.master.server.HttpException;
import java.util.concurrent.atomic.AtomicLong;

/** Bounds the JSON that all running views have read, because its trees take about ten times as much memory. Thread-safe. */
final class ReadBudget {
    private static final int HEAP_DIVISOR = 32;

    private final long bytesMax;
    private final AtomicLong used = new AtomicLong();

    ReadBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    static ReadBudget ofHeap() {
        return new ReadBudget(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
    }

    /** The part of one view. */
    final class Share implements AutoCloseable {
        private long bytes;

        /** Throws an {@link HttpException}, which ends the view, instead of leaving a part out. */
        void take(int more) {
            bytes += more;
            long all = used.addAndGet(more);
            if (bytes > bytesMax) {
                throw new HttpException(
                        422,
                        "The view needs more than %d MiB of JSON, which is the limit for this master's heap. Select one kind or workload, or leave out '-o json'."
                                .formatted(bytesMax >> 20));
            }
            if (all > bytesMax) {
                throw new HttpException(503, "Other large views are being composed. Retry in a moment.");
            }
        }

        @Override
        public void close() {
            used.addAndGet(-bytes);
            bytes = 0;
        }
    }
}
