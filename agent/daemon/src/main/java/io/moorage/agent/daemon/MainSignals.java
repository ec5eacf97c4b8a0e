package io.moorage.agent.daemon;

import io.moorage.agent.engine.AgentOutput;
import io.moorage.api.containerizer.Containerizer;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The signals for the main processes of tasks, whose delivery may block. Thread-safe. */
final class MainSignals implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MainSignals.class);
    static final int SIGNALS_WAITING_MAX = 4_096;

    private final Containerizer runtime;

    /** One thread, so that a task receives signals in the order of their requests. */
    private final ExecutorService signals = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(SIGNALS_WAITING_MAX),
            Thread.ofPlatform().daemon().name("task-signals").factory(),
            (dropped, pool) -> LOG.warn("Dropped a signal: too many are waiting (limit {}).", SIGNALS_WAITING_MAX));

    MainSignals(Containerizer runtime) {
        this.runtime = runtime;
    }

    /** A signal that cannot be delivered is logged, and does not fail the container. */
    void send(AgentOutput.SignalMain order) {
        var task = order.config().task().taskId().value();
        signals.execute(() -> {
            try {
                runtime.signalMain(order.config(), order.pid(), order.signal());
                LOG.debug("Sent signal {} to task '{}'.", order.signal(), task);
            } catch (IOException | RuntimeException e) {
                LOG.warn("Cannot send signal {} to task '{}': {}", order.signal(), task, e.getMessage());
            }
        });
    }

    @Override
    public void close() {
        signals.shutdownNow();
    }
}
