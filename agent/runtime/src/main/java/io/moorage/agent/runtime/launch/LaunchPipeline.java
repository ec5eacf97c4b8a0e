package io.moorage.agent.runtime.launch;

import io.moorage.agent.runtime.account.ImageUsers;
import io.moorage.agent.runtime.account.UserIds;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The runner that takes each container through the {@link LaunchStep}s and then to the first runtime that accepts it. Stages run in order,
 * and the steps of a stage together. Runtimes are called one at a time, under this object's lock, which their events never need.
 *
 * <p>After a restart, the steps of a container that was still being prepared clean up, and run again once {@link #resume} is called.
 */
public final class LaunchPipeline implements Containerizer, ImageUsers {
    public static final int SIGKILL = 9;

    private static final Logger LOG = LoggerFactory.getLogger(LaunchPipeline.class);

    final Timing timing;
    final UnstartedContainers unstarted;
    final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    volatile boolean closed;

    private final List<Containerizer> runtimes;
    private final List<List<LaunchStep>> stages;
    private final Map<ContainerId, ContainerLaunch> launches = new ConcurrentHashMap<>();
    private volatile ContainerListener listener = event -> {};

    /**
     * The pace of the runner. Time limits are checked with each report.
     *
     * @param interruptGrace how long the end of a task waits for an interrupted step, which otherwise cleans up when it returns
     */
    public record Timing(Duration firstReport, Duration reportInterval, Duration interruptGrace) {
        public static final Timing DEFAULT =
                new Timing(Duration.ofSeconds(1), Duration.ofSeconds(3), Duration.ofSeconds(10));
    }

    public LaunchPipeline(
            List<Containerizer> runtimes, List<List<LaunchStep>> stages, UnstartedContainers unstarted, Timing timing) {
        this.runtimes = List.copyOf(runtimes);
        this.stages = List.copyOf(stages);
        this.unstarted = unstarted;
        this.timing = timing;
    }

    /** Returns a pipeline with one runtime, and a stage for each step. */
    public static LaunchPipeline of(Containerizer runtime, LaunchStep... steps) {
        return new LaunchPipeline(
                List.of(runtime), Stream.of(steps).map(List::of).toList(), UnstartedContainers.NONE, Timing.DEFAULT);
    }

    @Override
    public String name() {
        return runtimes.stream().map(Containerizer::name).collect(Collectors.joining(", "));
    }

    @Override
    public boolean accepts(ContainerConfig config) {
        return runtimes.stream().anyMatch(runtime -> runtime.accepts(config));
    }

    private Containerizer runtimeOf(ContainerConfig config) {
        return runtimes.stream().filter(one -> one.accepts(config)).findFirst().orElseThrow();
    }

    @Override
    public synchronized void recover(List<ContainerConfig> known, ContainerListener events) {
        listener = events;
        known.stream().filter(config -> !accepts(config)).forEach(config -> events.on(noRuntime(config)));
        var interrupted = unstarted.load();
        var restored = new ArrayList<ContainerConfig>();
        var repeated = new ArrayList<ContainerLaunch>();
        var adopted = new ArrayList<StepContext>();
        for (var journalled : known.stream().filter(this::accepts).toList()) {
            boolean repeat = interrupted.contains(journalled.containerId());
            var config = repeat ? journalled : restore(journalled);
            var launch = create(config, events);
            launches.put(config.containerId(), launch);
            adopted.addAll(launch.adopt(!repeat));
            if (repeat) {
                repeated.add(launch);
            } else {
                restored.add(config);
            }
        }
        interrupted.stream().filter(id -> !launches.containsKey(id)).forEach(unstarted::remove);
        steps().forEach(step -> step.recover(adopted.stream()
                .filter(one -> step.select(one.config()).contains(one.step))
                .toList()));
        for (var runtime : runtimes) {
            var own = restored.stream()
                    .filter(config -> runtimeOf(config).equals(runtime))
                    .toList();
            try {
                runtime.recover(own, this::on);
            } catch (RuntimeException e) {
                LOG.error(
                        "Runtime '{}' failed to recover its containers ({} affected).", runtime.name(), own.size(), e);
                var message = "Runtime '%s' failed to recover the container: %s".formatted(runtime.name(), e);
                own.forEach(config -> on(new ContainerEvent.Failed(config.containerId(), message)));
            }
        }
        repeated.forEach(ContainerLaunch::startAgain);
    }

    /** Lets the interrupted preparations begin again. Their steps need the master, so call this once the agent has registered. */
    public void resume() {
        resumed.complete(true);
    }

    private ContainerConfig restore(ContainerConfig config) {
        var restored = config;
        for (var step : steps()) {
            restored = step.appliesTo(config) ? step.restore(restored) : restored;
        }
        return restored;
    }

    private List<LaunchStep> steps() {
        return stages.stream().flatMap(List::stream).toList();
    }

    private ContainerLaunch create(ContainerConfig config, ContainerListener events) {
        var selected = new ArrayList<List<LaunchStep>>();
        for (var stage : stages) {
            var steps = new ArrayList<LaunchStep>();
            stage.forEach(step -> steps.addAll(step.select(config)));
            selected.add(steps);
        }
        return new ContainerLaunch(this, runtimeOf(config), config, selected, events);
    }

    private void on(ContainerEvent event) {
        var launch = launches.get(event.containerId());
        if (launch != null) {
            launch.on(event);
        } else if (!closed) {
            listener.on(event);
        }
    }

    @Override
    public void launch(ContainerConfig config) {
        launch(config, listener);
    }

    /** Launches a container that a step needs, with its own listener. The step must remove it, and {@link #close} kills it. */
    public void launch(ContainerConfig config, ContainerListener events) {
        if (!accepts(config)) {
            events.on(noRuntime(config));
            return;
        }
        var launch = create(config, events);
        if (launches.putIfAbsent(config.containerId(), launch) == null && !closed) {
            launch.start();
        }
    }

    private ContainerEvent noRuntime(ContainerConfig config) {
        return new ContainerEvent.Failed(
                config.containerId(),
                "No runtime on this agent (%s) can run task '%s'. Enable a suitable runtime with --runtime."
                        .formatted(name(), config.task().taskId().value()));
    }

    @Override
    public void grow(ContainerConfig config, Runnable done) {
        find(config.containerId()).ifPresentOrElse(launch -> launch.grow(config, done), done);
    }

    @Override
    public void signal(ContainerId id, int signal) {
        find(id).ifPresent(launch -> order(launch, () -> launch.signal(signal)));
    }

    @Override
    public void remove(ContainerId id) {
        Optional.ofNullable(launches.remove(id))
                .ifPresent(launch -> order(launch, () -> {
                    launch.remove();
                    launch.runtime.remove(id);
                }));
    }

    private Optional<ContainerLaunch> find(ContainerId id) {
        return Optional.ofNullable(launches.get(id));
    }

    /** Calls a runtime. As its SPI says, an exception fails the container. */
    synchronized void order(ContainerLaunch launch, Runnable call) {
        try {
            if (!closed) {
                call.run();
            }
        } catch (RuntimeException e) {
            LOG.error(
                    "Runtime '{}' failed on container '{}'.",
                    launch.runtime.name(),
                    launch.id().value(),
                    e);
            launch.on(new ContainerEvent.Failed(
                    launch.id(), "Runtime '%s' failed: %s".formatted(launch.runtime.name(), e)));
        }
    }

    @Override
    public Optional<UserIds> userOf(ContainerConfig config, Consumer<String> progress)
            throws IOException, InterruptedException {
        return runtimeOf(config) instanceof ImageUsers images ? images.userOf(config, progress) : Optional.empty();
    }

    @Override
    public ExecProcess exec(ContainerConfig config, long pid, ExecRequest request) throws IOException {
        var launch = find(config.containerId())
                .orElseThrow(() -> new IOException("the container is not running, or has not been recovered yet"));
        return launch.runtime.exec(config, pid, launch.enter(request));
    }

    @Override
    public void signalMain(ContainerConfig config, long pid, int signal) throws IOException {
        runtimeOf(config).signalMain(config, pid, signal);
    }

    /** Waits for the interrupted steps, so that none writes to a sandbox afterwards. */
    @Override
    public void close() {
        synchronized (this) {
            launches.values().stream()
                    .filter(launch -> !launch.listener.equals(listener))
                    .forEach(launch -> signal(launch.id(), SIGKILL));
            closed = true;
            launches.values().forEach(launch -> launch.cancel(SIGKILL));
        }
        completes(
                CompletableFuture.allOf(launches.values().stream()
                        .map(launch -> launch.prepared)
                        .toArray(CompletableFuture<?>[]::new)),
                timing.interruptGrace());
        for (var runtime : runtimes) {
            try {
                runtime.close();
            } catch (RuntimeException e) {
                LOG.warn("Runtime '{}' did not shut down cleanly.", runtime.name(), e);
            }
        }
        steps().forEach(LaunchStep::close);
    }

    /** Returns whether the future completes in time, with any outcome. */
    static boolean completes(CompletableFuture<?> future, Duration timeout) {
        return future.handle((value, failure) -> true)
                .completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS)
                .join();
    }
}
