package io.moorage.compatibility;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Waits for a state of another process, which cannot notify the test. */
final class Await {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration INTERVAL = Duration.ofMillis(200);

    interface Condition {
        void check() throws IOException, InterruptedException;
    }

    private Await() {}

    static void until(Condition condition) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            try {
                condition.check();
                return;
            } catch (IOException | AssertionError notYet) {
                if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                    throw new AssertionError("The condition was not met within " + TIMEOUT, notYet);
                }
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }
}
