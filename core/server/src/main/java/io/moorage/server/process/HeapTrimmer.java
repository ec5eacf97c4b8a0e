package io.moorage.server.process;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Starts a full collection when the serial collector's heap has grown by half. On JDK 25, that collector grows the heap up to its
 * maximum before it collects old objects, so the buffers of a long transfer would stay.
 */
final class HeapTrimmer {
    private static final Duration START_DELAY = Duration.ofSeconds(5);
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final long GROWTH_BYTES_MIN = 48L << 20;

    private final LongSupplier heapBytes;
    private final Runnable collect;
    private long collectedBytes;

    HeapTrimmer(LongSupplier heapBytes, Runnable collect) {
        this.heapBytes = heapBytes;
        this.collect = collect;
        collectedBytes = heapBytes.getAsLong();
    }

    static void start() {
        Thread.ofPlatform().name("heap-trimmer").daemon().start(() -> {
            try {
                // The start-up's own growth is not worth a pause.
                Thread.sleep(START_DELAY);
                var trimmer = new HeapTrimmer(Runtime.getRuntime()::totalMemory, System::gc);
                boolean serial = ManagementFactory.getGarbageCollectorMXBeans().stream()
                        .anyMatch(collector -> collector.getName().equals("MarkSweepCompact"));
                while (serial) {
                    Thread.sleep(INTERVAL);
                    trimmer.check();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    void check() {
        if (heapBytes.getAsLong() - collectedBytes > Math.max(GROWTH_BYTES_MIN, collectedBytes / 2)) {
            collect.run();
            collectedBytes = heapBytes.getAsLong();
        }
    }
}
