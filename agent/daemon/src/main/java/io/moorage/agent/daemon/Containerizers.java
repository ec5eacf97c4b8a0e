package io.moorage.agent.daemon;

import io.moorage.agent.engine.AgentOutput;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The runtimes of this agent, in the operator's order: the first that accepts a task runs it. Thread-safe. */
final class Containerizers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Containerizers.class);

    static final int SIGNALS_WAITING_MAX = 4_096;

    private final List<Containerizer> all;
    private final ContainerListener listener;
    private final Map<ContainerId, Containerizer> byContainer = new HashMap<>();

    /** One thread, so that a task receives signals in the order of their requests. */
    private final ExecutorService signals = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(SIGNALS_WAITING_MAX),
            Thread.ofPlatform().daemon().name("task-signals").factory(),
            (dropped, pool) -> LOG.warn("Dropped a signal: too many are waiting (limit {}).", SIGNALS_WAITING_MAX));

    Containerizers(List<Containerizer> all, ContainerListener listener) {
        this.all = List.copyOf(all);
        this.listener = listener;
    }

    /** Each runtime hears of the containers that are its own; one that no runtime accepts any more has never run. */
    synchronized void recover(AgentOutput.Recover recover) {
        for (var config : recover.known()) {
            choose(config).ifPresent(chosen -> byContainer.put(config.containerId(), chosen));
        }
        for (var containerizer : all) {
            var own = recover.known().stream()
                    .filter(config -> containerizer.equals(byContainer.get(config.containerId())))
                    .toList();
            try {
                containerizer.recover(own, listener);
            } catch (RuntimeException e) {
                LOG.error(
                        "Runtime '{}' failed to recover its containers ({} affected).",
                        containerizer.name(),
                        own.size(),
                        e);
                own.forEach(config -> failed(
                        config.containerId(),
                        "Runtime '%s' failed to recover the container: %s".formatted(containerizer.name(), e)));
            }
        }
        recover.known().stream()
                .filter(config -> !byContainer.containsKey(config.containerId()))
                .forEach(this::nobody);
    }

    synchronized void launch(ContainerConfig config) {
        var chosen = choose(config);
        if (chosen.isEmpty()) {
            nobody(config);
        } else {
            byContainer.put(config.containerId(), chosen.orElseThrow());
            attempt(config.containerId(), containerizer -> containerizer.launch(config));
        }
    }

    synchronized void grow(ContainerConfig config, Runnable done) {
        attempt(config.containerId(), containerizer -> containerizer.grow(config, done));
    }

    synchronized void signal(ContainerId id, int signal) {
        attempt(id, containerizer -> containerizer.signal(id, signal));
    }

    /** A signal that cannot be delivered is logged, and does not fail the container. */
    void signalMain(AgentOutput.SignalMain order) {
        var task = order.config().task().taskId().value();
        choose(order.config())
                .ifPresent(runtime -> signals.execute(() -> {
                    try {
                        runtime.signalMain(order.config(), order.pid(), order.signal());
                        LOG.debug("Sent signal {} to task '{}'.", order.signal(), task);
                    } catch (IOException | RuntimeException e) {
                        LOG.warn("Cannot send signal {} to task '{}': {}", order.signal(), task, e.getMessage());
                    }
                }));
    }

    synchronized void remove(ContainerId id) {
        attempt(id, containerizer -> containerizer.remove(id));
        byContainer.remove(id);
    }

    @Override
    public void close() {
        signals.shutdownNow();
        for (var containerizer : all) {
            try {
                containerizer.close();
            } catch (RuntimeException e) {
                LOG.warn("Runtime '{}' did not shut down cleanly.", containerizer.name(), e);
            }
        }
    }

    private Optional<Containerizer> choose(ContainerConfig config) {
        return all.stream()
                .filter(containerizer -> containerizer.accepts(config))
                .findFirst();
    }

    /** A runtime that throws is a container that failed, as its SPI says. */
    private void attempt(ContainerId id, Consumer<Containerizer> order) {
        var containerizer = byContainer.get(id);
        if (containerizer == null) {
            return;
        }
        try {
            order.accept(containerizer);
        } catch (RuntimeException e) {
            LOG.error("Runtime '{}' failed on container '{}'.", containerizer.name(), id.value(), e);
            failed(id, "Runtime '%s' failed: %s".formatted(containerizer.name(), e));
        }
    }

    private void nobody(ContainerConfig config) {
        failed(
                config.containerId(),
                "No runtime on this agent (%s) can run task '%s'. Enable a suitable runtime with --runtime."
                        .formatted(
                                String.join(
                                        ", ",
                                        all.stream().map(Containerizer::name).toList()),
                                config.task().taskId().value()));
    }

    private void failed(ContainerId id, String sentence) {
        listener.on(new ContainerEvent.Failed(id, sentence));
    }

    /** Unlike the other methods, this one blocks and may be called from any thread. */
    ExecProcess exec(ContainerConfig container, long pid, ExecRequest request) throws IOException {
        return choose(container)
                .orElseThrow(() -> new IOException("the container's runtime is not available"))
                .exec(container, pid, request);
    }
}
