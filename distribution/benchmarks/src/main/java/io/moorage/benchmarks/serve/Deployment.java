package io.moorage.benchmarks.serve;

import java.io.IOException;
import java.time.Duration;

/** A model server in either system, at its HTTPS address. */
record Deployment(String url, Instances instances) {
    /** Lets a stopped process exit, and lets Ray replace the spare worker process that it used. */
    private static final Duration SETTLING = Duration.ofSeconds(1);

    interface Instances {
        /** Includes those that are starting or stopping. */
        int count() throws IOException;
    }

    void awaitInstances(int count) throws IOException, InterruptedException {
        Polling.until("'%s' has %d instances".formatted(url, count), () -> instances.count() == count);
        Thread.sleep(SETTLING);
    }

    /** Returns the nanoseconds that a request takes. The deployment must have no instance. */
    long wake(ModelClient client) throws IOException, InterruptedException {
        long start = System.nanoTime();
        client.request(url, Duration.ZERO);
        return System.nanoTime() - start;
    }
}
