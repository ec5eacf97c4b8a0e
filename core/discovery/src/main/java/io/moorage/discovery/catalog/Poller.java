package io.moorage.discovery.catalog;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread that repeats a request to the masters, and logs when an outage begins and ends. */
public final class Poller implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Poller.class);

    private final ScheduledExecutorService thread;
    private final String subject;
    private final AtomicBoolean woken = new AtomicBoolean();
    private volatile Step step = () -> {};
    private volatile boolean failing;

    /** One request and the use of its result. */
    @FunctionalInterface
    public interface Step {
        void run() throws IOException;
    }

    public Poller(String subject) {
        this.subject = subject;
        thread = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("discovery-poller").factory());
    }

    public void start(Duration pause, Step step) {
        this.step = step;
        var unused = thread.scheduleWithFixedDelay(this::attempt, 0, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Runs the step once more as soon as possible. During an outage, the pause stays. Any thread may call it. */
    public void wake() {
        try {
            if (!failing && woken.compareAndSet(false, true)) {
                thread.execute(() -> {
                    woken.set(false);
                    attempt();
                });
            }
        } catch (RejectedExecutionException closed) {
            // There is nothing left to update.
        }
    }

    private void attempt() {
        try {
            step.run();
            if (failing) {
                LOG.info("The {} are up to date.", subject);
            }
            failing = false;
        } catch (IOException | RuntimeException e) {
            if (!failing) {
                LOG.warn("Cannot update the {}; keeping the last state and retrying. {}", subject, e.getMessage());
            }
            failing = true;
        }
    }

    /** Waits for a request in progress. */
    @Override
    public void close() {
        thread.close();
    }
}
