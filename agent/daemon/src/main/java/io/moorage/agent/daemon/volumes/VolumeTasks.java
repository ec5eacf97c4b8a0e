package io.moorage.agent.daemon.volumes;

import io.moorage.agent.daemon.volumes.guard.GuardedTask;
import io.moorage.api.ContainerId;
import io.moorage.api.VolumeMount;
import io.moorage.api.VolumeMount.Binding;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerConfig.MountedVolume;
import io.moorage.api.containerizer.ContainerEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The containers that mount named volumes, or wait to. Thread-safe; the lock is never held during disk access. */
final class VolumeTasks {
    private static final Duration STARTS_MAX = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(50);

    /** A container whose launch waits for {@code result}. */
    record Waiting(ContainerConfig config, Consumer<String> progress, CompletableFuture<ContainerConfig> result) {
        void fail(String cause) {
            result.completeExceptionally(new IOException(cause));
        }
    }

    /** A container that may use its volumes. */
    record Mounted(ContainerConfig config, GuardedTask processes, boolean started) {
        boolean uses(Binding binding) {
            return mountsOf(binding).findAny().isPresent();
        }

        Stream<VolumeMount> mountsOf(Binding binding) {
            return config.task().volumes().stream()
                    .filter(mount -> mount.binding().equals(Optional.of(binding)));
        }

        static Mounted of(ContainerConfig config, long pid, boolean started) {
            return new Mounted(
                    config,
                    GuardedTask.of(config.containerId().value(), config.token(), config.hasImage(), pid),
                    started);
        }
    }

    private final TaskControl control;
    private final Map<ContainerId, Waiting> waiting = new LinkedHashMap<>();
    private final Map<ContainerId, Mounted> mounted = new ConcurrentHashMap<>();
    private final List<Binding> held = new ArrayList<>();
    private final Map<ContainerId, Thread> frozenBy = new HashMap<>();

    VolumeTasks(TaskControl control) {
        this.control = control;
    }

    static ContainerConfig withPaths(ContainerConfig config, Function<Binding, Optional<Path>> data) {
        var volumes = new ArrayList<>(config.volumes());
        for (var mount : config.task().volumes()) {
            mount.binding()
                    .flatMap(data)
                    .ifPresent(path -> volumes.add(new MountedVolume(path.toString(), mount.path())));
        }
        return new ContainerConfig(
                config.containerId(),
                config.frameworkId(),
                config.task(),
                config.sandbox(),
                volumes,
                config.environment(),
                config.token(),
                config.parent());
    }

    synchronized void enqueue(Waiting task) {
        waiting.put(task.config().containerId(), task);
    }

    synchronized void dequeue(ContainerId id) {
        waiting.remove(id);
    }

    synchronized List<Waiting> waiting() {
        return waiting.values().stream().filter(task -> !task.result().isDone()).toList();
    }

    /** Counts a waiting container as mounted, unless a snapshot holds one of its volumes or it was killed. */
    synchronized boolean reserve(ContainerConfig config) {
        var task = Mounted.of(config, 0, false);
        boolean free =
                waiting.containsKey(config.containerId()) && held.stream().noneMatch(task::uses);
        if (free) {
            mounted.put(config.containerId(), task);
        }
        return free;
    }

    /** A frozen task could not handle the signal, so its snapshot is given up. */
    synchronized void killed(ContainerId id) {
        Optional.ofNullable(frozenBy.get(id)).ifPresent(Thread::interrupt);
    }

    /** The journal's pid may have been reused, so it counts only when the runtime confirms it. */
    void adopt(ContainerConfig config) {
        mounted.put(config.containerId(), Mounted.of(config, 0, false));
    }

    /** Returns whether the container has named volumes. Takes no lock, because runtimes call it under theirs. */
    boolean on(ContainerEvent event) {
        if (event instanceof ContainerEvent.Started started) {
            return mounted.computeIfPresent(
                            event.containerId(), (id, task) -> Mounted.of(task.config(), started.pid(), true))
                    != null;
        }
        return !(event instanceof ContainerEvent.Progress) && mounted.remove(event.containerId()) != null;
    }

    Optional<Mounted> find(ContainerId id) {
        return Optional.ofNullable(mounted.get(id));
    }

    List<Mounted> using(List<Binding> bindings) {
        return mounted.values().stream()
                .filter(task -> bindings.stream().anyMatch(task::uses))
                .sorted(Comparator.comparing(
                        task -> task.config().task().taskId().value()))
                .toList();
    }

    /** Keeps new tasks off the copies until {@link #release}, once none of their tasks is starting or in another snapshot. */
    void hold(List<Binding> bindings) throws IOException, InterruptedException {
        long start = System.nanoTime();
        synchronized (this) {
            while (using(bindings).stream().anyMatch(task -> held.stream().anyMatch(task::uses))) {
                wait(POLL.toMillis());
                start = System.nanoTime();
            }
            held.addAll(bindings);
        }
        try {
            while (!using(bindings).stream().allMatch(Mounted::started)) {
                if (System.nanoTime() - start > STARTS_MAX.toNanos()) {
                    throw new IOException("a task that mounts the volume is still starting");
                }
                Thread.sleep(POLL);
            }
        } catch (IOException | InterruptedException e) {
            release(bindings);
            throw e;
        }
    }

    synchronized void release(List<Binding> bindings) {
        bindings.forEach(held::remove);
    }

    /** While tasks are marked, their checks do not count, and a kill interrupts the calling thread. */
    synchronized void markFrozen(List<Mounted> tasks, boolean frozen) {
        for (var task : tasks) {
            var id = task.config().containerId();
            frozenBy.compute(id, (key, old) -> frozen ? Thread.currentThread() : null);
            control.suspendChecks(id, frozen);
        }
    }
}
