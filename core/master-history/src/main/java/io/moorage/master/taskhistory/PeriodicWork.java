package io.moorage.master.taskhistory;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread that repeats a step after a pause. It logs the first of consecutive failures, and remembers the last. */
public final class PeriodicWork implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicWork.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final Thread thread;
    private volatile Optional<String> problem = Optional.empty();

    /** One run of the work. */
    public interface Step {
        void run() throws IOException, InterruptedException;
    }

    /** Starts the thread. {@code action} completes the words "Cannot ...". */
    public PeriodicWork(String action, Duration pause, Step step) {
        this(action, () -> pause, step);
    }

    /** Asks for the length of each pause. */
    public PeriodicWork(String action, Supplier<Duration> pause, Step step) {
        thread = Thread.ofPlatform().daemon().name(action.replace(' ', '-')).start(() -> {
            try {
                while (true) {
                    Thread.sleep(pause.get());
                    attempt(action, step);
                }
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Returns why the last run failed, if it did. */
    public Optional<String> problem() {
        return problem;
    }

    private void attempt(String action, Step step) throws InterruptedException {
        try {
            step.run();
            problem = Optional.empty();
        } catch (IOException | RuntimeException e) {
            if (problem.isEmpty()) {
                LOG.warn("Cannot {}.", action, e);
            }
            problem = Optional.of("Cannot %s: %s".formatted(action, e.getMessage()));
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(CLOSE_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
