package io.moorage.agent.runtime.plugged;

import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The containers of one runtime's name, and the version of a plugin that serves them. One thread calls that in order, so a runtime that
 * blocks delays only its own tasks. Containers may outlive their runtime, so without one they keep their resources, and a kill waits.
 */
final class RuntimeSlot {
    private static final Logger LOG = LoggerFactory.getLogger(RuntimeSlot.class);

    private final String name;
    private final PreparedLaunches launches;
    private final Duration timeout;
    private final Executor thread;
    private final Map<ContainerId, Container> containers = new ConcurrentHashMap<>();
    private volatile Optional<RuntimeExtension> current = Optional.empty();
    private volatile Optional<ContainerListener> listener = Optional.empty();

    /** The version that has recovered the containers. Only the thread writes it. */
    private volatile Optional<RuntimeExtension> serving = Optional.empty();

    private static final class Container {
        final ContainerConfig config;
        volatile boolean started;
        volatile boolean ended;
        volatile int signal;

        Container(ContainerConfig config) {
            this.config = config;
        }
    }

    RuntimeSlot(String name, PreparedLaunches launches, Duration timeout) {
        this.name = name;
        this.launches = launches;
        this.timeout = timeout;
        thread = new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("runtime-" + name).factory());
    }

    String name() {
        return name;
    }

    Optional<RuntimeExtension> current() {
        return current;
    }

    boolean inUse() {
        return containers.values().stream().anyMatch(container -> !container.ended);
    }

    void adopt(ContainerConfig config) {
        containers.put(config.containerId(), new Container(config));
    }

    /** Follows the adoption of all known containers. */
    void start(ContainerListener events) {
        listener = Optional.of(events);
        thread.execute(this::recover);
    }

    void attach(RuntimeExtension next) {
        current = Optional.of(next);
        thread.execute(this::recover);
    }

    /** Closes a version after its earlier calls. Blocks, because its code is unloaded next. */
    void detach(RuntimeExtension previous) {
        current = current.filter(one -> !one.equals(previous));
        CompletableFuture.runAsync(
                        () -> {
                            serving = serving.filter(one -> !one.equals(previous));
                            call(previous, "close", Containerizer::close).ifPresent(LOG::warn);
                        },
                        thread)
                .join();
    }

    private void recover() {
        var next = current.orElse(null);
        if (next == null || next.failed() || listener.isEmpty() || serving.equals(Optional.of(next))) {
            return;
        }
        var live = containers.values().stream().filter(one -> !one.ended).toList();
        var known = live.stream().map(one -> one.config).toList();
        serving = Optional.of(next);
        ContainerListener events = event -> {
            if (serving.equals(Optional.of(next))) {
                report(event);
            }
        };
        call(next, "recover", runtime -> runtime.recover(known, events)).ifPresent(message -> {
            serving = Optional.empty();
            next.fail(message);
        });
        live.stream().filter(one -> one.signal != 0).forEach(this::sendSignal);
    }

    void launch(ContainerConfig config) {
        thread.execute(() -> {
            if (containers.putIfAbsent(config.containerId(), new Container(config)) != null) {
                return;
            }
            try {
                var status = serving.map(RuntimeExtension::status)
                        .orElseThrow(() -> new IOException("runtime '%s' is not loaded on this agent".formatted(name)));
                var prepared = launches.prepare(config, status.features());
                order(config.containerId(), "launch", runtime -> runtime.launch(prepared));
            } catch (IOException | RuntimeException e) {
                var cause = String.valueOf(e.getMessage());
                report(new ContainerEvent.Failed(
                        config.containerId(),
                        "Cannot start task '%s': %s%s"
                                .formatted(config.task().taskId().value(), cause, cause.endsWith(".") ? "" : ".")));
            }
        });
    }

    void grow(ContainerConfig config, Runnable done) {
        var once = new FutureTask<>(done, true);
        thread.execute(() -> {
            if (!order(config.containerId(), "grow", runtime -> runtime.grow(config, once))) {
                once.run();
            }
        });
    }

    void signal(ContainerId id, int signal) {
        thread.execute(() -> Optional.ofNullable(containers.get(id)).ifPresent(container -> {
            container.signal = signal;
            sendSignal(container);
        }));
    }

    private void sendSignal(Container container) {
        var id = container.config.containerId();
        int signal = container.signal;
        if (order(id, "signal", runtime -> runtime.signal(id, signal))) {
            container.signal = 0;
        }
    }

    void remove(ContainerId id) {
        thread.execute(() -> {
            containers.remove(id);
            order(id, "remove", runtime -> runtime.remove(id));
        });
    }

    /** Returns whether the runtime has taken the order. One that it fails in fails the container. */
    private boolean order(ContainerId id, String method, Consumer<Containerizer> body) {
        var failure = serving.flatMap(one -> call(one, method, body));
        failure.ifPresent(message -> report(new ContainerEvent.Failed(id, message)));
        return serving.isPresent() && failure.isEmpty();
    }

    /** Returns the error message of a call that throws or takes too long. */
    private Optional<String> call(RuntimeExtension extension, String method, Consumer<Containerizer> body) {
        var task = new FutureTask<>(() -> body.accept(extension.runtime()), true);
        var caller = Thread.ofPlatform().daemon().name("runtime-call-" + name).unstarted(task);
        caller.setContextClassLoader(extension.runtime().getClass().getClassLoader());
        caller.start();
        try {
            task.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            return Optional.empty();
        } catch (ExecutionException e) {
            LOG.error("Runtime '{}' failed in {}().", name, method, e.getCause());
            return Optional.of("Runtime '%s' failed in %s(): %s".formatted(name, method, e.getCause()));
        } catch (TimeoutException | InterruptedException e) {
            task.cancel(true);
            return Optional.of(
                    "Runtime '%s' did not return from %s() within %d ms.".formatted(name, method, timeout.toMillis()));
        }
    }

    /** Passes on the events that the container's state allows. A new version of a plugin repeats some. */
    private synchronized void report(ContainerEvent event) {
        var id = event.containerId();
        var container = containers.get(id);
        if (container == null || container.ended) {
            return;
        }
        var passed = event;
        if (event instanceof ContainerEvent.Started || event instanceof ContainerEvent.Progress) {
            if (container.started) {
                return;
            }
            if (event instanceof ContainerEvent.Started started) {
                container.started = true;
                thread.execute(() -> launches.started(container.config, started.pid()));
            }
        } else {
            container.ended = true;
            if (container.started && event instanceof ContainerEvent.Failed failed) {
                passed = new ContainerEvent.Exited(id, new ExitStatus.Unknown(), failed.sentence());
            }
        }
        listener.orElseThrow().on(passed);
    }
}
