package io.moorage.agent.runtime.launch;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The jobs of one container, which run one at a time and in order. Thread-safe; no job runs under its lock. */
final class SerialQueue {
    private static final Logger LOG = LoggerFactory.getLogger(SerialQueue.class);

    private final Queue<Runnable> jobs = new ArrayDeque<>();
    private boolean busy;

    /** Adds a job. An idle queue first offers it to {@code inline}, which returns whether it has run it. */
    void add(Runnable job, Predicate<Runnable> inline) {
        synchronized (this) {
            if (busy) {
                jobs.add(job);
                return;
            }
            busy = true;
        }
        (inline.test(() -> run(job)) ? next() : Optional.of(job)).ifPresent(this::drain);
    }

    synchronized void addIfIdle(Runnable job) {
        if (!busy) {
            busy = true;
            drain(job);
        }
    }

    private void drain(Runnable first) {
        Thread.ofVirtual().name("launch").start(() -> {
            for (var job = Optional.of(first); job.isPresent(); job = next()) {
                run(job.get());
            }
        });
    }

    private synchronized Optional<Runnable> next() {
        busy = !jobs.isEmpty();
        return Optional.ofNullable(jobs.poll());
    }

    private static void run(Runnable job) {
        try {
            job.run();
        } catch (RuntimeException e) {
            LOG.error("Internal error in the launch pipeline. This is a bug.", e);
        }
    }
}
