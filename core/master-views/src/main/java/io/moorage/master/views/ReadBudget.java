package io.moorage.master.views;

import io.moorage.master.server.HttpException;
import java.util.HashMap;
import java.util.Map;

/** Bounds the JSON that all running views have read, because its trees take about ten times as much memory. Thread-safe. */
final class ReadBudget {
    private static final int HEAP_DIVISOR = 32;
    private static final int RESERVE_DIVISOR = 16;

    private final long bytesMax;
    private final Map<Object, Long> byTenant = new HashMap<>();

    ReadBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    static ReadBudget ofHeap() {
        return new ReadBudget(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
    }

    /** Returns whether the tenant may go on. One that has read little always may, so that another cannot lock it out. */
    private synchronized boolean add(Object tenant, long bytes) {
        long own = byTenant.getOrDefault(tenant, 0L) + bytes;
        byTenant.compute(tenant, (same, before) -> own == 0 ? null : own);
        return own <= bytesMax / RESERVE_DIVISOR
                || byTenant.values().stream().mapToLong(Long::longValue).sum() <= bytesMax;
    }

    /** The part of one view. */
    final class Share implements AutoCloseable {
        private final Object tenant;
        private long bytes;

        Share(Object tenant) {
            this.tenant = tenant;
        }

        /** Throws an {@link HttpException}, which ends the view, instead of leaving a part out. */
        void take(int more) {
            bytes += more;
            boolean admitted = add(tenant, more);
            if (bytes > bytesMax) {
                throw new HttpException(
                        422,
                        "The view needs more than %d MiB of JSON, which is the limit for this master's heap. Select one kind or workload, or leave out '-o json'."
                                .formatted(bytesMax >> 20));
            }
            if (!admitted) {
                throw new HttpException(503, "Other large views are being composed. Retry in a moment.");
            }
        }

        @Override
        public void close() {
            add(tenant, -bytes);
            bytes = 0;
        }
    }
}
