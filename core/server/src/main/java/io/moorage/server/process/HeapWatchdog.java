package io.moorage.server.process;

import java.io.PrintStream;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * Exits a server process whose heap is so full that it does little but collect garbage. The JVM can stay in that state
 * for minutes before it throws {@link OutOfMemoryError}.
 */
public final class HeapWatchdog {
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final double SHARE_MAX = 0.9;

    /** One long collection on a slow host does not count. */
    private static final int COLLECTIONS_MIN = 5;

    /** The same as with {@code -XX:+ExitOnOutOfMemoryError}. */
    private static final int EXIT_CODE = 3;

    private HeapWatchdog() {}

    /** The totals of garbage collection at one time, and the share of the maximum heap in use. */
    record Sample(long atMillis, long collections, long collectingMillis, double usedShare) {
        boolean exhaustedSince(Sample before) {
            return usedShare > SHARE_MAX
                    && collections - before.collections >= COLLECTIONS_MIN
                    && collectingMillis - before.collectingMillis > SHARE_MAX * (atMillis - before.atMillis);
        }
    }

    public static void start(PrintStream err) {
        Thread.ofPlatform().name("heap-watchdog").daemon().start(() -> watch(err));
    }

    private static void watch(PrintStream err) {
        var message =
                "Out of memory: the heap of %d MiB is full. Exiting; tasks keep running. Raise the heap with MOOR_JAVA_OPTS=-Xmx<size>."
                        .formatted(Runtime.getRuntime().maxMemory() / (1024 * 1024));
        try {
            Sample before;
            var now = sample();
            do {
                Thread.sleep(INTERVAL);
                before = now;
                now = sample();
            } while (!now.exhaustedSince(before));
            err.println(message);
            err.flush();
            Runtime.getRuntime().halt(EXIT_CODE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Sample sample() {
        // The "Cycles" of ZGC and Shenandoah run beside the application and do not pause it.
        var collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> !collector.getName().endsWith("Cycles"))
                .toList();
        var runtime = Runtime.getRuntime();
        return new Sample(
                Duration.ofNanos(System.nanoTime()).toMillis(),
                collectors.stream()
                        .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                        .sum(),
                collectors.stream()
                        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                        .sum(),
                (double) (runtime.totalMemory() - runtime.freeMemory()) / runtime.maxMemory());
    }
}
