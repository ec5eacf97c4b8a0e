package io.moorage.agent.runtime.secret;

import io.moorage.agent.runtime.files.FileRefresher;
import io.moorage.api.Blob;
import io.moorage.api.ContainerId;
import io.moorage.api.SecretReference;
import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the master for the versions of the secrets that running containers follow, and reads those whose version has
 * changed. Polling needs no state on the master, so no disconnection, restart or failover loses a change. Thread-safe.
 */
final class SecretPoller {
    static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(SecretPoller.class);

    private final TaskSecrets.Source source;
    private final TaskSecrets.Versions versions;
    private final FileRefresher.Timer timer;
    private final Map<ContainerId, Follower> followers = new ConcurrentHashMap<>();
    private boolean scheduled;

    SecretPoller(TaskSecrets.Source source, TaskSecrets.Versions versions, FileRefresher.Timer timer) {
        this.source = source;
        this.versions = versions;
        this.timer = timer;
    }

    /** Passes the current values to {@code receiver} after the next poll, and whenever they may have changed. */
    synchronized void watch(ContainerConfig config, Consumer<Map<SecretReference, Blob>> receiver) {
        if (!config.task().followedSecrets().isEmpty()) {
            followers.put(config.containerId(), new Follower(config, receiver));
            if (!scheduled) {
                scheduleNext();
            }
        }
    }

    void unwatch(ContainerId id) {
        followers.remove(id);
    }

    private synchronized void scheduleNext() {
        scheduled = !followers.isEmpty();
        if (scheduled) {
            timer.after(INTERVAL, this::poll);
        }
    }

    private void poll() {
        try {
            var current = versions.read();
            followers.values().forEach(follower -> follower.check(current));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            scheduleNext();
        }
    }

    private final class Follower {
        private final ContainerConfig config;
        private final Consumer<Map<SecretReference, Blob>> receiver;
        private final Map<SecretReference, Instant> known = new ConcurrentHashMap<>();
        private final Set<SecretReference> failing = ConcurrentHashMap.newKeySet();
        private final AtomicBoolean reading = new AtomicBoolean();

        Follower(ContainerConfig config, Consumer<Map<SecretReference, Blob>> receiver) {
            this.config = config;
            this.receiver = receiver;
        }

        /** Reads on another thread, so that a slow plugin store delays no other task. */
        void check(Map<TaskKey, List<Instant>> all) {
            var secrets = config.task().followedSecrets();
            var current = all.getOrDefault(
                    new TaskKey(config.frameworkId(), config.task().taskId()), List.of());
            var due = new HashMap<SecretReference, Instant>();
            for (int i = 0; i < Math.min(secrets.size(), current.size()); i++) {
                if (!current.get(i).equals(known.get(secrets.get(i)))) {
                    due.put(secrets.get(i), current.get(i));
                }
            }
            if (!due.isEmpty() && reading.compareAndSet(false, true)) {
                timer.after(Duration.ZERO, () -> read(due));
            }
        }

        /** Requests each secret by itself, so that a removed one does not hold back the others. */
        private void read(Map<SecretReference, Instant> due) {
            try {
                var values = new HashMap<SecretReference, Blob>();
                for (var secret : due.keySet()) {
                    read(secret).ifPresent(value -> values.put(secret, value));
                }
                if (!values.isEmpty()) {
                    receiver.accept(values);
                }
                due.keySet().retainAll(values.keySet());
                known.putAll(due);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                reading.set(false);
            }
        }

        private Optional<Blob> read(SecretReference secret) throws InterruptedException {
            try {
                var value = source.resolve(config, List.of(secret)).getFirst();
                failing.remove(secret);
                return Optional.of(value);
            } catch (IOException e) {
                if (failing.add(secret)) {
                    LOG.warn(
                            "Container '{}' keeps its value of {}. {}",
                            config.containerId().value(),
                            secret.label(),
                            e.getMessage());
                }
                return Optional.empty();
            }
        }
    }
}
