package io.moorage.agent.runtime.secret;

import io.moorage.agent.runtime.ForwardingContainerizer;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.HostVolumes;
import io.moorage.agent.runtime.Sandbox;
import io.moorage.agent.runtime.files.FileUpdates;
import io.moorage.api.Blob;
import io.moorage.api.ConfigFile;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.SecretReference;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.discovery.ServiceAddresses;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A runtime whose containers start once their secrets and configuration files are available, and whose files are then
 * kept up to date. A container that is killed before never starts.
 */
final class SecretContainerizer extends ForwardingContainerizer {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    /** The time that a program gets to install its signal handler. Most signals would terminate it before. */
    private static final Duration SIGNAL_GRACE = Duration.ofSeconds(5);

    private final InitSecrets initSecrets = new InitSecrets();
    private final TaskSecrets.Source source;
    private final SecretPoller poller;
    private final Map<ContainerId, ResolvedSecrets> starting;
    private final SecretFiles files;
    private final HostUsers users;
    private final FileUpdates updates;
    private final Map<ContainerId, ContainerConfig> updatable = new ConcurrentHashMap<>();
    private final Map<ContainerId, Thread> waiting = new HashMap<>();
    private final Set<ContainerId> withSecrets = ConcurrentHashMap.newKeySet();
    private volatile ContainerListener listener = event -> {};

    SecretContainerizer(
            Containerizer runtime,
            TaskSecrets.Source source,
            SecretPoller poller,
            Map<ContainerId, ResolvedSecrets> starting,
            SecretFiles files,
            HostUsers users,
            FileUpdates updates) {
        super(runtime);
        this.source = source;
        this.poller = poller;
        this.starting = starting;
        this.files = files;
        this.users = users;
        this.updates = updates;
    }

    @Override
    public synchronized void recover(List<ContainerConfig> known, ContainerListener events) {
        listener = events;
        known.stream()
                .filter(SecretContainerizer::needsPreparation)
                .forEach(config -> withSecrets.add(config.containerId()));
        known.stream()
                .filter(ContainerFiles::hasUpdatable)
                .forEach(config -> updatable.put(config.containerId(), config));
        files.retain(withSecrets);
        runtime.recover(known, this::report);
    }

    private void report(ContainerEvent event) {
        if (withSecrets.contains(event.containerId()) && !(event instanceof ContainerEvent.Progress)) {
            starting.remove(event.containerId());
            if (!(event instanceof ContainerEvent.Started)) {
                unwatch(event.containerId());
                files.delete(event.containerId());
            }
        }
        listener.on(event);
        var config = updatable.get(event.containerId());
        if (config != null && event instanceof ContainerEvent.Started) {
            Thread.ofVirtual().name("config-files").start(() -> watch(config));
        }
    }

    private void watch(ContainerConfig config) {
        var names = config.task().configFiles().values().stream()
                .flatMap(file -> file.services().stream())
                .collect(Collectors.toSet());
        var services = updates.idsOf(config.containerId(), names);
        updatable.computeIfPresent(config.containerId(), (id, running) -> {
            updates.refresher().started(id, services);
            return running;
        });
        try {
            if (Stream.concat(
                            config.task().configFiles().values().stream().map(ConfigFile::onChange),
                            config.task().followedSecrets().stream().map(SecretReference::onChange))
                    .flatMap(Optional::stream)
                    .anyMatch(ConfigFile.Signal.class::isInstance)) {
                Thread.sleep(SIGNAL_GRACE);
            }
            var store = new ContainerFiles(config, files, updates);
            var templates = store.templates(updates.awaitServices(config));
            updatable.computeIfPresent(config.containerId(), (id, running) -> {
                updates.refresher().watch(id, templates);
                poller.watch(config, values -> {
                    store.followed().receive(values);
                    updates.refresher().invalidate(templates::equals);
                });
                return running;
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void unwatch(ContainerId id) {
        updatable.remove(id);
        poller.unwatch(id);
        updates.refresher().unwatch(id);
    }

    @Override
    public synchronized void launch(ContainerConfig config) {
        if (!needsPreparation(config)) {
            runtime.launch(config);
        } else if (withSecrets.add(config.containerId())) {
            waiting.put(config.containerId(), Thread.ofVirtual().name("secrets").start(() -> prepare(config)));
        }
    }

    private static boolean needsPreparation(ContainerConfig config) {
        return !config.task().secretReferences().isEmpty()
                || !config.task().configFiles().isEmpty();
    }

    private void prepare(ContainerConfig config) {
        var id = config.containerId();
        try {
            var services = awaitServices(config);
            var secrets = ResolvedSecrets.of(
                    config, config.task().secretReferences().isEmpty() ? List.of() : awaitValues(config));
            initSecrets.compare(config, secrets.followed());
            var task = writeFiles(config, secrets, services);
            start(config, task, secrets);
        } catch (InterruptedException killed) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            synchronized (this) {
                if (waiting.remove(id) != null) {
                    report(new ContainerEvent.Failed(
                            id, "Cannot start container '%s': %s.".formatted(id.value(), e.getMessage())));
                } else {
                    files.delete(id);
                }
            }
        }
    }

    private Function<String, Optional<ServiceAddresses>> awaitServices(ContainerConfig config)
            throws InterruptedException {
        if (!ContainerFiles.hasAddresses(config)) {
            return name -> Optional.empty();
        }
        // Repeated, because the engine passes on only some of the messages of a launch.
        for (var wait = Duration.ZERO; !updates.awaitReady(wait); wait = RETRY_INTERVAL) {
            report(new ContainerEvent.Progress(
                    config.containerId(), "Waiting for the master to send the addresses of services."));
        }
        return updates.awaitServices(config);
    }

    private List<Blob> awaitValues(ContainerConfig config) throws InterruptedException {
        for (boolean first = true; ; first = false) {
            try {
                return source.resolve(config, config.task().secretReferences());
            } catch (IOException unavailable) {
                if (first) {
                    report(new ContainerEvent.Progress(config.containerId(), String.valueOf(unavailable.getMessage())));
                }
                Thread.sleep(RETRY_INTERVAL);
            }
        }
    }

    /** Returns the task with the volumes of its mounted files. */
    private TaskInfo writeFiles(
            ContainerConfig config, ResolvedSecrets secrets, Function<String, Optional<ServiceAddresses>> services)
            throws IOException {
        var configFiles = new ContainerFiles(config, files, updates);
        var mounted = new TreeMap<>(secrets.files());
        mounted.putAll(configFiles.mounted());
        var entries = configFiles.entries(secrets.inserted());
        entries.putAll(FollowedSecrets.entries(secrets.followed()));
        var volumes = mounted.isEmpty() && entries.isEmpty()
                ? List.<ContainerInfo.Volume>of()
                : files.write(config, mounted, entries, users.of(config.task()));
        if (!config.task().configFiles().isEmpty()) {
            Sandbox.create(Path.of(config.sandbox()), users.fetching(config.task()));
            configFiles.templates(services).create();
        }
        return volumes.isEmpty() ? config.task() : HostVolumes.added(config.task(), volumes);
    }

    private synchronized void start(ContainerConfig config, TaskInfo task, ResolvedSecrets secrets) {
        if (!waiting.containsKey(config.containerId())) {
            files.delete(config.containerId()); // It was killed while its files were being written.
            return;
        }
        if (ContainerFiles.hasUpdatable(config)) {
            updatable.put(config.containerId(), config);
        }
        // The agent's defaults would override a secret variable of the same name.
        var environment = new TreeMap<>(config.environment());
        environment.keySet().removeAll(secrets.variables().keySet());
        starting.put(config.containerId(), secrets);
        runtime.launch(config.withTask(task).withEnvironment(environment));
        waiting.remove(config.containerId());
    }

    @Override
    public synchronized void signal(ContainerId id, int signal) {
        var thread = waiting.remove(id);
        if (thread == null) {
            runtime.signal(id, signal);
            return;
        }
        thread.interrupt();
        report(new ContainerEvent.Exited(
                id, new ExitStatus.Signalled(signal), "The task was killed while it waited for its secrets or files."));
    }

    @Override
    public synchronized void remove(ContainerId id) {
        withSecrets.remove(id);
        unwatch(id);
        runtime.remove(id);
    }

    @Override
    public synchronized void close() {
        waiting.values().forEach(Thread::interrupt);
        waiting.clear();
        updatable.keySet().forEach(this::unwatch);
        runtime.close();
    }
}
