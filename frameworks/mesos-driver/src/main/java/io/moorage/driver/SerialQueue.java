package io.moorage.driver;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A daemon thread that runs actions in order, with the context class loader of the thread that created the queue. */
final class SerialQueue {
    private final ThreadPoolExecutor executor;

    SerialQueue(String name) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        executor = new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), action -> {
            Thread thread = new Thread(action, name);
            thread.setDaemon(true);
            thread.setContextClassLoader(loader);
            return thread;
        });
    }

    void add(Runnable action) {
        executor.execute(action);
    }

    int size() {
        return executor.getQueue().size();
    }

    /** Waits for the actions added so far, and returns whether they completed in time. */
    boolean drain(long timeoutSeconds) {
        CountDownLatch drained = new CountDownLatch(1);
        add(drained::countDown);
        try {
            return drained.await(timeoutSeconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Lets the thread exit whenever it is idle. Later actions still run. */
    void releaseThread() {
        executor.allowCoreThreadTimeOut(true);
    }
}
