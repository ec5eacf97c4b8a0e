package io.moorage.benchmarks.cluster;

import io.moorage.cli.client.FailedException;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;

/** Runs an action on close or at exit. Servers have their own sessions, so the signal that ends a benchmark misses them. */
public final class Cleanup implements Closeable {
    private final Closeable action;
    private final Thread shutdownHook;

    public Cleanup(Closeable action, PrintStream errors) {
        this.action = action;
        shutdownHook = new Thread(() -> {
            try {
                action.close();
            } catch (IOException | FailedException e) {
                errors.println("Cannot clean up after the benchmark: " + e.getMessage());
            }
        });
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    @Override
    public void close() throws IOException {
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException hookIsRunning) {
            return;
        }
        action.close();
    }
}
