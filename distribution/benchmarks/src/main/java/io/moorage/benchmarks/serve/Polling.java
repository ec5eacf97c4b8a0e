package io.moorage.benchmarks.serve;

import java.io.IOException;
import java.time.Duration;

/** Waits for what the benchmark prepares. No measured time depends on the interval. */
final class Polling {
    static final Duration WAIT_MAX = Duration.ofMinutes(5);

    private static final Duration INTERVAL = Duration.ofMillis(100);

    interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    private Polling() {}

    static void until(String description, Condition condition) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - start > WAIT_MAX.toNanos()) {
                throw new IOException(
                        "Timed out waiting until %s. Use --data DIR to keep the logs.".formatted(description));
            }
            Thread.sleep(INTERVAL);
        }
    }
}
