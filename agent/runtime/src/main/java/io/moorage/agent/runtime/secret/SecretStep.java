package io.moorage.agent.runtime.secret;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.HostVolumes;
import io.moorage.agent.runtime.Sandbox;
import io.moorage.agent.runtime.files.FileUpdates;
import io.moorage.agent.runtime.launch.LaunchStep;
import io.moorage.agent.runtime.launch.StepContext;
import io.moorage.api.Blob;
import io.moorage.api.ConfigFile;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.SecretReference;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.discovery.ServiceAddresses;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The step that provides a task's secrets and configuration files, and keeps the files up to date while the task runs. */
final class SecretStep implements LaunchStep {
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

    SecretStep(
            TaskSecrets.Source source,
            SecretPoller poller,
            Map<ContainerId, ResolvedSecrets> starting,
            SecretFiles files,
            HostUsers users,
            FileUpdates updates) {
        this.source = source;
        this.poller = poller;
        this.starting = starting;
        this.files = files;
        this.users = users;
        this.updates = updates;
    }

    @Override
    public String name() {
        return "secrets";
    }

    @Override
    public boolean appliesTo(ContainerConfig config) {
        return !config.task().secretReferences().isEmpty()
                || !config.task().configFiles().isEmpty();
    }

    @Override
    public void recover(List<StepContext> known) {
        for (boolean image : List.of(true, false)) {
            files.ofContainers(image)
                    .retain(known.stream()
                            .filter(one -> one.config().hasImage() == image)
                            .map(StepContext::id)
                            .toList());
        }
    }

    @Override
    public Change prepare(StepContext context) throws IOException, InterruptedException {
        var config = context.config();
        context.progress(() -> "Waiting for the master to send the addresses of services.");
        Function<String, Optional<ServiceAddresses>> services =
                ContainerFiles.hasAddresses(config) ? updates.awaitServices(config) : name -> Optional.empty();
        context.progress(() -> "Waiting for secrets.");
        var secrets = ResolvedSecrets.of(
                config, config.task().secretReferences().isEmpty() ? List.of() : awaitValues(context));
        initSecrets.compare(config, secrets.followed());
        var volumes = writeFiles(config, secrets, services);
        starting.put(context.id(), secrets);
        return current -> {
            // The agent's defaults would override a secret variable of the same name.
            var environment = new TreeMap<>(current.environment());
            environment.keySet().removeAll(secrets.variables().keySet());
            return current.withTask(volumes.isEmpty() ? current.task() : HostVolumes.added(current.task(), volumes))
                    .withEnvironment(environment);
        };
    }

    private List<Blob> awaitValues(StepContext context) throws InterruptedException {
        while (true) {
            try {
                return source.resolve(context.config(), context.config().task().secretReferences());
            } catch (IOException unavailable) {
                context.progress(() -> String.valueOf(unavailable.getMessage()));
                Thread.sleep(RETRY_INTERVAL);
            }
        }
    }

    /** Returns the volumes of the mounted files. */
    private List<ContainerInfo.Volume> writeFiles(
            ContainerConfig config, ResolvedSecrets secrets, Function<String, Optional<ServiceAddresses>> services)
            throws IOException {
        var configFiles = new ContainerFiles(config, filesOf(config), updates);
        var mounted = new TreeMap<>(secrets.files());
        mounted.putAll(configFiles.mounted());
        var entries = configFiles.entries(secrets.inserted());
        entries.putAll(FollowedSecrets.entries(secrets.followed()));
        var volumes = mounted.isEmpty() && entries.isEmpty()
                ? List.<ContainerInfo.Volume>of()
                : filesOf(config).write(config, mounted, entries, users.of(config.task()));
        if (!config.task().configFiles().isEmpty()) {
            Sandbox.create(Path.of(config.sandbox()), users.fetching(config.task()));
            configFiles.templates(services).create();
        }
        return volumes;
    }

    private SecretFiles filesOf(ContainerConfig config) {
        return files.ofContainers(config.hasImage());
    }

    @Override
    public ContainerEvent.Started started(StepContext context, ContainerEvent.Started event) {
        starting.remove(context.id());
        if (ContainerFiles.hasUpdatable(context.config())) {
            updatable.put(context.id(), context.config());
            Thread.ofVirtual().name("config-files").start(() -> watch(context.config()));
        }
        return event;
    }

    private void watch(ContainerConfig config) {
        var services = updates.idsOf(config);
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
            var store = new ContainerFiles(config, filesOf(config), updates);
            var templates = store.templates(updates.awaitServices(config));
            var watched = updatable.computeIfPresent(config.containerId(), (id, running) -> {
                updates.refresher().watch(id, templates);
                poller.watch(config, values -> {
                    store.followed().receive(values);
                    updates.refresher().invalidate(templates::equals);
                });
                return running;
            });
            if (watched == null) {
                updates.release(config.containerId());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public ContainerEvent ended(StepContext context, ContainerEvent event) {
        starting.remove(context.id());
        unwatch(context.id());
        filesOf(context.config()).delete(context.id());
        return event;
    }

    private void unwatch(ContainerId id) {
        updatable.remove(id);
        poller.unwatch(id);
        updates.release(id);
    }

    @Override
    public void close() {
        updatable.keySet().forEach(this::unwatch);
    }
}
