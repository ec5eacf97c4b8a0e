package io.moorage.agent.runtime.python;

import io.moorage.agent.runtime.ForwardingContainerizer;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.Sandbox;
import io.moorage.agent.runtime.fetch.LocalAddresses;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.PythonEnvironment;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.tenancy.HostGrants;
import io.moorage.api.tenancy.UrlPattern;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A runtime whose tasks start once their Python environment is installed. The first task that needs one installs it, and the
 * others wait and share the result, also a failure. If that task is killed, the next one takes over.
 */
final class PythonContainerizer extends ForwardingContainerizer {
    private static final Logger LOG = LoggerFactory.getLogger(PythonContainerizer.class);
    private static final int SIGKILL = 9;
    private static final Duration KILL_MAX = Duration.ofSeconds(30);
    private static final Duration FIRST_PROGRESS = Duration.ofSeconds(1);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

    private final EnvironmentCache cache;
    private final PythonTools tools;
    private final HostUsers users;
    private final Function<ContainerId, Optional<HostGrants>> grants;
    private final Duration installMax;

    /** The running installations by environment. Each completes with the cause of its failure, if it failed. */
    private final Map<Path, CompletableFuture<Optional<String>>> attempts = new ConcurrentHashMap<>();

    private final Map<ContainerId, Installation> installations = new ConcurrentHashMap<>();

    // These are guarded by this.
    private final Map<ContainerId, Thread> waiting = new HashMap<>();
    private final Set<ContainerId> begun = new HashSet<>();
    private boolean closed;

    private volatile ContainerListener listener = event -> {};

    PythonContainerizer(
            Containerizer runtime,
            EnvironmentCache cache,
            PythonTools tools,
            HostUsers users,
            Function<ContainerId, Optional<HostGrants>> grants,
            Duration installMax) {
        super(runtime);
        this.grants = grants;
        this.cache = cache;
        this.tools = tools;
        this.users = users;
        this.installMax = installMax;
    }

    @Override
    public synchronized void recover(List<ContainerConfig> known, ContainerListener events) {
        listener = events;
        var running = known.stream()
                .filter(config -> config.task().python().isPresent())
                .collect(Collectors.toMap(ContainerConfig::containerId, PythonEnvironments::directoryOf));
        begun.addAll(running.keySet());
        cache.recover(running);
        runtime.recover(known, event -> {
            var id = event.containerId();
            if (InstallContainer.taskOf(id).equals(id)) {
                events.on(event);
            } else {
                Optional.ofNullable(installations.get(id)).ifPresent(installation -> installation.on(event));
            }
        });
    }

    @Override
    public synchronized void launch(ContainerConfig config) {
        var id = config.containerId();
        if (config.task().python().isEmpty()) {
            runtime.launch(config);
        } else if (begun.add(id)) {
            cache.retain(id, PythonEnvironments.directoryOf(config));
            waiting.put(id, Thread.ofVirtual().name("python").start(() -> start(config)));
        }
    }

    private void start(ContainerConfig config) {
        var id = config.containerId();
        var reporter = Thread.ofVirtual().name("python-progress").start(() -> reportProgress(id));
        try {
            provide(config);
            var complete = withTool(config);
            synchronized (this) {
                if (waiting.remove(id) != null) {
                    runtime.launch(complete);
                }
            }
        } catch (InterruptedException killed) {
            // The kill has been reported.
        } catch (IOException | RuntimeException e) {
            fail(config, "Cannot install the Python environment: " + e.getMessage());
        } finally {
            reporter.interrupt();
        }
    }

    /** Clients resolve requirements in an environment without packages. */
    private ContainerConfig withTool(ContainerConfig config) throws IOException {
        if (config.task().python().orElseThrow().lock().isPresent()) {
            return config;
        }
        var variables = new TreeMap<>(config.environment());
        variables.put(PythonTools.VARIABLE, tools.script().toString());
        return withLocalUrls(config.withEnvironment(variables));
    }

    private ContainerConfig withLocalUrls(ContainerConfig config) {
        var variables = new TreeMap<>(config.environment());
        LocalAddresses.of(grants.apply(config.containerId()), InetAddress::getAllByName)
                .ifPresent(limits -> variables.put(
                        PythonTools.LOCAL_URLS,
                        limits.grants().stream().map(UrlPattern::text).collect(Collectors.joining(" "))));
        return config.withEnvironment(variables);
    }

    private void provide(ContainerConfig config) throws IOException, InterruptedException {
        var environment = PythonEnvironments.directoryOf(config);
        while (!cache.use(environment)) {
            var own = new CompletableFuture<Optional<String>>();
            var other = attempts.putIfAbsent(environment, own);
            var failure = other == null ? attempt(config, own) : await(other);
            if (failure.isPresent()) {
                throw new IOException(failure.get());
            }
            if (other == null) {
                return;
            }
        }
    }

    private static Optional<String> await(CompletableFuture<Optional<String>> attempt) throws InterruptedException {
        try {
            return attempt.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    private Optional<String> attempt(ContainerConfig config, CompletableFuture<Optional<String>> result)
            throws InterruptedException {
        var environment = PythonEnvironments.directoryOf(config);
        var failure = Optional.<String>empty();
        try {
            if (!cache.use(environment)) {
                install(config, environment);
            }
        } catch (IOException e) {
            // A kill also interrupts I/O, which is no failure of the installation.
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            failure = Optional.of(String.valueOf(e.getMessage()));
        } finally {
            attempts.remove(environment);
            result.complete(failure);
        }
        return failure;
    }

    private void install(ContainerConfig config, Path environment) throws IOException, InterruptedException {
        var user = users.of(config.task());
        var script = tools.script();
        var sandbox = cache.temporary();
        var container = InstallContainer.of(withLocalUrls(config), sandbox, script);
        var installation = new Installation(container, user);
        try {
            synchronized (this) {
                if (!waiting.containsKey(config.containerId())) {
                    throw new InterruptedException();
                }
                installations.put(container.containerId(), installation);
                runtime.launch(container);
            }
            LOG.info(
                    "Installing the Python environment '{}' for task '{}'.",
                    environment,
                    config.task().taskId().value());
            installation.awaitSuccess(installMax);
            cache.add(sandbox.resolve(InstallContainer.RESULT), user, environment);
        } finally {
            Thread.ofVirtual().name("python-cleanup").start(() -> cleanUp(container, installation));
        }
    }

    private void cleanUp(ContainerConfig container, Installation installation) {
        var id = container.containerId();
        try {
            if (installations.containsKey(id)) {
                unlessClosed(() -> runtime.signal(id, SIGKILL));
                installation.awaitEnd(KILL_MAX);
                unlessClosed(() -> runtime.remove(id));
                installations.remove(id);
            }
            cache.discard(Path.of(container.sandbox()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void unlessClosed(Runnable call) {
        if (!closed) {
            call.run();
        }
    }

    private void fail(ContainerConfig config, String message) {
        synchronized (this) {
            if (waiting.remove(config.containerId()) == null) {
                return;
            }
        }
        try {
            Sandbox.recordFailure(Path.of(config.sandbox()), "", message);
        } catch (IOException e) {
            LOG.warn("Cannot write the launch failure to sandbox '{}': {}.", config.sandbox(), e.toString());
        }
        listener.on(
                config.environment().containsKey(PythonEnvironment.TRIAL_VARIABLE)
                        ? new ContainerEvent.Exited(
                                config.containerId(),
                                new ExitStatus.Exited(1),
                                "The Python environment could not be installed.")
                        : new ContainerEvent.Failed(config.containerId(), message));
    }

    /** Keeps frameworks from giving up on a long installation. */
    private void reportProgress(ContainerId id) {
        try {
            for (var pause = FIRST_PROGRESS; ; pause = PROGRESS_INTERVAL) {
                TimeUnit.NANOSECONDS.sleep(pause.toNanos());
                synchronized (this) {
                    if (waiting.containsKey(id)) {
                        listener.on(new ContainerEvent.Progress(id, "Installing the Python environment."));
                    }
                }
            }
        } catch (InterruptedException finished) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized void signal(ContainerId id, int signal) {
        var thread = waiting.remove(id);
        if (thread == null) {
            runtime.signal(id, signal);
            return;
        }
        thread.interrupt();
        listener.on(new ContainerEvent.Exited(
                id,
                new ExitStatus.Signalled(signal),
                "The task was killed while its Python environment was being installed."));
    }

    @Override
    public synchronized void remove(ContainerId id) {
        if (begun.remove(id)) {
            cache.release(id);
        }
        runtime.remove(id);
    }

    @Override
    public synchronized void close() {
        closed = true;
        waiting.values().forEach(Thread::interrupt);
        waiting.clear();
        installations.keySet().forEach(id -> runtime.signal(id, SIGKILL));
        runtime.close();
    }
}
