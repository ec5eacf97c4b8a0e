package io.moorage.zookeeper;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The thread that owns a session. It runs a step after every change, and again after a failure. Callers never wait for ZooKeeper. */
final class PathWatch {
    private static final long RETRY_MILLIS = 1_000;
    private static final long CLOSE_MILLIS_MAX = 2_000;

    interface Step {
        void run(ZooKeeperSession session) throws IOException, InterruptedException;
    }

    private final Semaphore changes = new Semaphore(0);
    private final Thread thread;
    private volatile boolean closed;

    PathWatch(ZooKeeperAddress address, Duration sessionTimeout, Step step, Consumer<String> onFailure) {
        thread = new Thread(() -> run(address, sessionTimeout, step, onFailure), "zookeeper-watch");
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    void wake() {
        changes.release();
    }

    private void run(ZooKeeperAddress address, Duration timeout, Step step, Consumer<String> onFailure) {
        try (ZooKeeperSession session = new ZooKeeperSession(address, timeout, this::wake)) {
            while (true) {
                changes.drainPermits();
                if (closed) {
                    return;
                }
                try {
                    step.run(session);
                    changes.acquire();
                } catch (IOException e) {
                    if (!closed) {
                        onFailure.accept(String.valueOf(e.getMessage()));
                        boolean unused = changes.tryAcquire(RETRY_MILLIS, TimeUnit.MILLISECONDS);
                    }
                }
            }
        } catch (InterruptedException | RuntimeException | LinkageError e) {
            onFailure.accept("the ZooKeeper client failed with " + e);
        }
    }

    /** Waits briefly for the session to end, so that its node does not outlive the process. */
    void close() {
        // An interrupt would make the client skip the request that ends the session.
        closed = true;
        wake();
        try {
            thread.join(CLOSE_MILLIS_MAX);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
