package io.moorage.agent.runtime.model;

import io.moorage.agent.runtime.ForwardingContainerizer;
import io.moorage.agent.runtime.HostVolumes;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A runtime whose tasks start once the agent has their models. A task that is killed before never starts. */
final class ModelContainerizer extends ForwardingContainerizer {
    private static final Duration FIRST_PROGRESS = Duration.ofMillis(500);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(3);

    private final TaskModels models;
    private final ModelMounts mounts;

    /** Guarded by this. */
    private final Map<ContainerId, Thread> waiting = new HashMap<>();

    private final Map<ContainerId, Supplier<String>> statuses = new ConcurrentHashMap<>();
    private volatile ContainerListener listener = event -> {};

    ModelContainerizer(Containerizer runtime, TaskModels models, ModelMounts mounts) {
        super(runtime);
        this.models = models;
        this.mounts = mounts;
    }

    @Override
    public synchronized void recover(List<ContainerConfig> known, ContainerListener events) {
        listener = events;
        models.recover(known);
        runtime.recover(known, events);
    }

    @Override
    public synchronized void launch(ContainerConfig config) {
        if (config.task().models().isEmpty()) {
            runtime.launch(config);
        } else if (models.retain(config)) {
            waiting.put(config.containerId(), Thread.ofVirtual().name("models").start(() -> start(config)));
        }
    }

    private void start(ContainerConfig config) {
        var id = config.containerId();
        var reporter = Thread.ofVirtual().name("model-progress").start(() -> reportProgress(id));
        var current = "";
        try {
            var volumes = new ArrayList<ContainerInfo.Volume>();
            for (var model : config.task().models()) {
                current = model.source().label();
                volumes.add(
                        mounts.of(config, model, models.provide(config, model, status -> statuses.put(id, status))));
            }
            synchronized (this) {
                if (waiting.remove(id) != null) {
                    runtime.launch(config.withTask(HostVolumes.added(config.task(), volumes)));
                }
            }
        } catch (InterruptedException killed) {
            // The kill has been reported.
        } catch (IOException | RuntimeException e) {
            if (stopWaiting(id)) {
                listener.on(new ContainerEvent.Failed(
                        id, "Cannot download the model '%s': %s.".formatted(current, e.getMessage())));
            }
        } finally {
            reporter.interrupt();
            statuses.remove(id);
        }
    }

    private synchronized boolean stopWaiting(ContainerId id) {
        return waiting.remove(id) != null;
    }

    private void reportProgress(ContainerId id) {
        try {
            for (var pause = FIRST_PROGRESS; ; pause = PROGRESS_INTERVAL) {
                TimeUnit.NANOSECONDS.sleep(pause.toNanos());
                var status = statuses.get(id);
                synchronized (this) {
                    if (status != null && waiting.containsKey(id)) {
                        listener.on(new ContainerEvent.Progress(id, status.get()));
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
                id, new ExitStatus.Signalled(signal), "The task was killed while its models were being downloaded."));
    }

    @Override
    public synchronized void remove(ContainerId id) {
        models.release(id);
        runtime.remove(id);
    }

    @Override
    public synchronized void close() {
        waiting.values().forEach(Thread::interrupt);
        waiting.clear();
        runtime.close();
    }
}
