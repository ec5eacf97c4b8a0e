package io.moorage.agent.runtime.secret;

import io.moorage.agent.runtime.ConfigFileContent;
import io.moorage.agent.runtime.ForwardingContainerizer;
import io.moorage.agent.runtime.HostUser;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.api.Blob;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** A runtime whose containers start once their secrets are available. A container that is killed before never starts. */
final class SecretContainerizer extends ForwardingContainerizer {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    private final TaskSecrets.Source source;
    private final Map<ContainerId, ResolvedSecrets> starting;
    private final SecretFiles files;
    private final HostUsers users;
    private final Map<ContainerId, Thread> waiting = new HashMap<>();
    private final Set<ContainerId> withSecrets = ConcurrentHashMap.newKeySet();
    private volatile ContainerListener listener = event -> {};

    SecretContainerizer(
            Containerizer runtime,
            TaskSecrets.Source source,
            Map<ContainerId, ResolvedSecrets> starting,
            SecretFiles files,
            HostUsers users) {
        super(runtime);
        this.source = source;
        this.starting = starting;
        this.files = files;
        this.users = users;
    }

    @Override
    public synchronized void recover(List<ContainerConfig> known, ContainerListener events) {
        listener = events;
        known.stream()
                .filter(SecretContainerizer::needsPreparation)
                .forEach(config -> withSecrets.add(config.containerId()));
        files.retain(withSecrets);
        runtime.recover(known, this::report);
    }

    private void report(ContainerEvent event) {
        if (withSecrets.contains(event.containerId()) && !(event instanceof ContainerEvent.Progress)) {
            starting.remove(event.containerId());
            if (!(event instanceof ContainerEvent.Started)) {
                files.delete(event.containerId());
            }
        }
        listener.on(event);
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
                || config.task().configFiles().entrySet().stream()
                        .anyMatch(file -> ConfigFileContent.isMounted(file.getKey(), file.getValue()));
    }

    private void prepare(ContainerConfig config) {
        var id = config.containerId();
        try {
            start(
                    config,
                    ResolvedSecrets.of(
                            config, config.task().secretReferences().isEmpty() ? List.of() : awaitValues(config)),
                    users.of(config.task()));
        } catch (InterruptedException killed) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            synchronized (this) {
                if (waiting.remove(id) != null) {
                    report(new ContainerEvent.Failed(
                            id, "Cannot start container '%s': %s.".formatted(id.value(), e.getMessage())));
                }
            }
        }
    }

    private List<Blob> awaitValues(ContainerConfig config) throws InterruptedException {
        for (boolean first = true; ; first = false) {
            try {
                return source.resolve(config);
            } catch (IOException unavailable) {
                if (first) {
                    report(new ContainerEvent.Progress(config.containerId(), String.valueOf(unavailable.getMessage())));
                }
                Thread.sleep(RETRY_INTERVAL);
            }
        }
    }

    private synchronized void start(ContainerConfig config, ResolvedSecrets secrets, Optional<HostUser> user)
            throws IOException {
        if (!waiting.containsKey(config.containerId())) {
            return;
        }
        var task = secrets.files().isEmpty()
                ? config.task()
                : withVolumes(config.task(), files.write(config, secrets.files(), user));
        // The agent's defaults would override a secret variable of the same name.
        var environment = new TreeMap<>(config.environment());
        environment.keySet().removeAll(secrets.variables().keySet());
        starting.put(config.containerId(), secrets);
        runtime.launch(config.withTask(task).withEnvironment(environment));
        waiting.remove(config.containerId());
    }

    private static TaskInfo withVolumes(TaskInfo task, List<ContainerInfo.Volume> added) {
        var info = task.container().orElseGet(() -> ContainerInfo.process(List.of(), List.of(), List.of()));
        return task.toBuilder()
                .container(Optional.of(info.withVolumes(
                        Stream.concat(info.volumes().stream(), added.stream()).toList())))
                .build();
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
                id, new ExitStatus.Signalled(signal), "The task was killed while it waited for its secrets."));
    }

    @Override
    public synchronized void remove(ContainerId id) {
        withSecrets.remove(id);
        runtime.remove(id);
    }

    @Override
    public synchronized void close() {
        waiting.values().forEach(Thread::interrupt);
        waiting.clear();
        runtime.close();
    }
}
