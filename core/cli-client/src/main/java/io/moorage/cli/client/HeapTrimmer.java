package io.moorage.cli.client;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Starts a full collection when the serial collector's old objects have grown by half. On JDK 25, that collector grows the heap up to
 * its maximum before it collects them, so the buffers of long transfers would stay.
 */
public final class HeapTrimmer {
    /** The start-up's own growth is not worth a pause. */
    private static final Duration START_DELAY = Duration.ofSeconds(5);

    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final long GROWTH_BYTES_MIN = 40L << 20;
    private static final AtomicBoolean started = new AtomicBoolean();

    private final LongSupplier oldBytes;
    private final Runnable collect;
    private long leastBytes;

    HeapTrimmer(LongSupplier oldBytes, Runnable collect) {
        this.oldBytes = oldBytes;
        this.collect = collect;
        leastBytes = oldBytes.getAsLong();
    }

    /** Starts one for this process, unless it has one. */
    public static void start() {
        if (started.compareAndSet(false, true)) {
            Thread.ofPlatform().name("heap-trimmer").daemon().start(HeapTrimmer::run);
        }
    }

    private static void run() {
        try {
            Thread.sleep(START_DELAY);
            var trimmer = ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getName().equals("Tenured Gen"))
                    .findFirst()
                    .map(pool -> new HeapTrimmer(() -> pool.getUsage().getUsed(), System::gc));
            while (trimmer.isPresent()) {
                Thread.sleep(INTERVAL);
                trimmer.get().check();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void check() {
        long bytes = oldBytes.getAsLong();
        leastBytes = Math.min(leastBytes, bytes);
        if (bytes - leastBytes > Math.max(GROWTH_BYTES_MIN, leastBytes / 2)) {
            collect.run();
            leastBytes = oldBytes.getAsLong();
        }
    }
}
