package io.moorage.agent.runtime.extension;

import io.moorage.agent.runtime.ForwardingContainerizer;
import io.moorage.agent.runtime.Turns;
import io.moorage.agent.runtime.account.UserIds;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A runtime whose launches and events pass through the agent's extensions. Each container has its own queue of steps, so
 * its events keep their order and a blocked extension call delays only that container. Signals bypass the queue.
 *
 * <p>Neither {@code moor down} nor the removal of a plugin calls an isolator's {@code cleanup}. Its next
 * {@code recover} must clean up.
 */
final class IsolatingContainerizer extends ForwardingContainerizer {
    private static final Logger LOG = LoggerFactory.getLogger(IsolatingContainerizer.class);
    private static final int SIGKILL = 9;

    private final PluginIsolation plugins;
    private final AgentExtensions extensions;
    private final Map<ContainerId, Steps> containers = new ConcurrentHashMap<>();

    /** The containers that the runtime has not received yet, each with its pending signal or 0. Guarded by this. */
    private final Map<ContainerId, Integer> preparing = new HashMap<>();

    /** The threads that wait for an extension to prepare a container, which a kill interrupts. Guarded by this. */
    private final Map<ContainerId, Thread> preparers = new HashMap<>();

    private final Turns poller = new Turns("isolator-polls");
    private volatile ContainerListener listener = event -> {};
    private volatile boolean closed;

    IsolatingContainerizer(Containerizer runtime, PluginIsolation plugins, AgentExtensions extensions) {
        super(runtime);
        this.plugins = plugins;
        this.extensions = extensions;
    }

    @Override
    public synchronized void recover(List<ContainerConfig> known, ContainerListener events) {
        listener = events;
        known.forEach(config -> track(config).container.recover());
        plugins.runtimeRecovered();
        runtime.recover(known, this::onEvent);
        poller.post(this::poll);
    }

    private Steps track(ContainerConfig config) {
        return containers.computeIfAbsent(config.containerId(), id -> new Steps(plugins.add(config)));
    }

    @Override
    public synchronized void launch(ContainerConfig config) {
        if (!containers.containsKey(config.containerId())) {
            preparing.put(config.containerId(), 0);
            var steps = track(config);
            var user = new FutureTask<>(() -> imageUser(config));
            // A pull can take minutes, and must not keep plugins from being replaced.
            if (config.hasImage() && !extensions.useIfEmpty(none -> {})) {
                steps.addWithoutExtensions(() -> unlessKilled(config.containerId(), user::run));
            }
            steps.add((container, active) ->
                    start(container, active, user).ifPresent(event -> report(container.terminated(active, event))));
        }
    }

    private Optional<UserIds> imageUser(ContainerConfig config) throws IOException, InterruptedException {
        return userOf(config, message -> report(new ContainerEvent.Progress(config.containerId(), message)));
    }

    /** Returns the terminal event of a container that does not reach the runtime. */
    private Optional<ContainerEvent> start(
            IsolatedContainer container, ActiveExtensions active, FutureTask<Optional<UserIds>> user) {
        var id = container.config().containerId();
        try {
            unlessKilled(
                    id, () -> plugins.prepare(container, active, active.isEmpty() ? Optional.empty() : await(user)));
            return launchUnlessKilled(container.enforcedConfig());
        } catch (ExtensionException | IOException | RuntimeException e) {
            var cause = String.valueOf(e.getMessage());
            var message =
                    "Cannot start container '%s': %s%s".formatted(id.value(), cause, cause.endsWith(".") ? "" : ".");
            LOG.warn("{}", message, e.getCause());
            return Optional.of(new ContainerEvent.Failed(id, message));
        }
    }

    private static Optional<UserIds> await(FutureTask<Optional<UserIds>> user) throws IOException {
        user.run(); // It has run already, unless the first plugin was installed just now.
        if (user.state() == Future.State.FAILED) {
            throw new IOException(
                    user.exceptionNow().getMessage(), user.exceptionNow().getCause());
        }
        return user.resultNow();
    }

    private interface Work {
        void run() throws ExtensionException, IOException;
    }

    /** Runs work that a kill skips or interrupts. */
    private void unlessKilled(ContainerId id, Work work) throws ExtensionException, IOException {
        synchronized (this) {
            if (killed(id)) {
                return;
            }
            preparers.put(id, Thread.currentThread());
        }
        try {
            work.run();
        } catch (ExtensionException | IOException e) {
            if (!killed(id)) {
                throw e;
            }
        } finally {
            synchronized (this) {
                if (preparers.remove(id) == null) {
                    var unused = Thread.interrupted(); // The cleanup runs on this thread.
                }
            }
        }
    }

    private synchronized boolean killed(ContainerId id) {
        return preparing.getOrDefault(id, SIGKILL) != 0;
    }

    private synchronized Optional<ContainerEvent> launchUnlessKilled(ContainerConfig config) {
        int signal = Objects.requireNonNullElse(preparing.remove(config.containerId()), SIGKILL);
        if (signal != 0 || closed) {
            return Optional.of(new ContainerEvent.Exited(
                    config.containerId(), new ExitStatus.Signalled(signal), "The task was killed before it started."));
        }
        runtime.launch(config);
        return Optional.empty();
    }

    private void onEvent(ContainerEvent event) {
        var steps = containers.get(event.containerId());
        if (steps == null) {
            report(event);
            return;
        }
        steps.add((container, active) -> report(
                switch (event) {
                    case ContainerEvent.Progress progress -> progress;
                    case ContainerEvent.Started started -> container.started(active, started);
                    case ContainerEvent.Exited exited -> container.terminated(active, exited);
                    case ContainerEvent.Failed failed -> container.terminated(active, failed);
                }));
    }

    private void report(ContainerEvent event) {
        if (!closed) {
            listener.on(event);
        }
    }

    private void poll() {
        if (extensions.needsPolling()) {
            containers.values().stream().filter(Steps::idle).forEach(steps -> steps.add(IsolatedContainer::poll));
        }
        poller.later(extensions.pollInterval(), this::poll);
    }

    @Override
    public void grow(ContainerConfig config, Runnable done) {
        var steps = containers.get(config.containerId());
        if (steps == null) {
            done.run();
            return;
        }
        steps.add((container, active) -> {
            var resized = container.resize(active, config);
            synchronized (this) {
                runtime.grow(resized, done);
            }
        });
    }

    @Override
    public synchronized void signal(ContainerId containerId, int signal) {
        if (preparing.replace(containerId, signal) == null && !closed) {
            runtime.signal(containerId, signal);
        }
        Optional.ofNullable(preparers.remove(containerId)).ifPresent(Thread::interrupt);
    }

    @Override
    public synchronized void remove(ContainerId containerId) {
        var steps = containers.get(containerId);
        if (steps != null && !steps.container.live()) {
            containers.remove(containerId);
            preparing.remove(containerId);
            plugins.remove(containerId);
        }
        runtime.remove(containerId);
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        poller.close();
        runtime.close();
    }

    /** The queue of one container. */
    private final class Steps {
        private final IsolatedContainer container;
        private CompletableFuture<?> last = plugins.recovered();

        Steps(IsolatedContainer container) {
            this.container = container;
        }

        synchronized boolean idle() {
            return last.isDone();
        }

        /** Runs the step on the calling thread if no step precedes it and there is no extension to wait for. */
        void add(BiConsumer<IsolatedContainer, ActiveExtensions> step) {
            var done = new CompletableFuture<Boolean>();
            CompletableFuture<?> previous;
            synchronized (this) {
                previous = last;
                last = done;
            }
            if (previous.isDone() && extensions.useIfEmpty(active -> run(step, active))) {
                done.complete(true);
            } else {
                var unused = previous.thenRunAsync(
                                () -> extensions.use(active -> run(step, active)), Thread::startVirtualThread)
                        .whenComplete((nothing, error) -> done.complete(true));
            }
        }

        /** Adds a step that waits for the runtime. It gets a platform thread, as Docker's calls need. */
        synchronized void addWithoutExtensions(Work step) {
            last = last.thenRunAsync(
                    () -> {
                        try {
                            step.run();
                        } catch (ExtensionException | IOException | RuntimeException e) {
                            LOG.error("Internal error before the isolation of a container. This is a bug.", e);
                        }
                    },
                    Thread.ofPlatform().daemon().name("image-user")::start);
        }

        private void run(BiConsumer<IsolatedContainer, ActiveExtensions> step, ActiveExtensions active) {
            var id = container.config().containerId();
            try {
                if (!closed) {
                    step.accept(container, active);
                }
                if (container.mustBeKilled()) {
                    signal(id, SIGKILL);
                }
            } catch (RuntimeException e) {
                LOG.error("Internal error in the isolation of container '{}'. This is a bug.", id.value(), e);
            }
        }
    }

    @Override
    public ExecProcess exec(ContainerConfig container, long pid, ExecRequest request) throws IOException {
        var steps = containers.get(container.containerId());
        if (steps == null || steps.container.pid() == 0) {
            throw new IOException("the container is not running, or has not been recovered yet");
        }
        var argv = new ArrayList<>(steps.container.commandPrefix());
        argv.addAll(request.argv());
        return runtime.exec(
                container,
                pid,
                new ExecRequest(
                        argv, steps.container.variables().removeFrom(request.environment()), request.terminal()));
    }
}
