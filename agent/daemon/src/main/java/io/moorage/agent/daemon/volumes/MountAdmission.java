package io.moorage.agent.daemon.volumes;

import io.moorage.agent.daemon.volumes.guard.Leases;
import io.moorage.agent.engine.volumes.LocalCopy;
import io.moorage.agent.engine.volumes.VolumeReconciler;
import io.moorage.api.ContainerId;
import io.moorage.api.TaskPreparation;
import io.moorage.api.VolumeMount;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Starts waiting containers once all of their volumes can be mounted. Runs on the thread of the reconciler. */
final class MountAdmission {
    /** Orders and the first lease follow a launch within moments. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(30);

    private final VolumeReconciler reconciler;
    private final VolumeTasks tasks;
    private final TaskControl control;
    private final CopyStore store;
    private final Leases leases;
    private final Map<ContainerId, Duration> blockedSince = new HashMap<>();

    /** The container whose image may fill a copy. No other may start before it has, because root writes those files. */
    private final Map<String, ContainerId> seeding = new HashMap<>();

    MountAdmission(
            VolumeReconciler reconciler, VolumeTasks tasks, TaskControl control, CopyStore store, Leases leases) {
        this.reconciler = reconciler;
        this.tasks = tasks;
        this.control = control;
        this.store = store;
        this.leases = leases;
    }

    void run(Duration uptime) {
        var waiting = tasks.waiting();
        blockedSince
                .keySet()
                .retainAll(waiting.stream().map(ContainerConfig::containerId).collect(Collectors.toSet()));
        seeding.values()
                .removeIf(id -> tasks.find(id).filter(task -> !task.started()).isEmpty());
        for (var config : waiting) {
            var id = config.containerId();
            var obstacle = config.task().volumes().stream()
                    .flatMap(mount -> obstacle(mount, uptime).stream())
                    .findFirst();
            if (obstacle.isEmpty()) {
                blockedSince.remove(id);
                start(config);
            } else if (uptime.minus(blockedSince.computeIfAbsent(id, key -> uptime))
                            .compareTo(WAIT_MAX)
                    >= 0) {
                tasks.cancel(id, obstacle.get());
            }
        }
    }

    private Optional<String> obstacle(VolumeMount mount, Duration uptime) {
        return mount.binding()
                .map(binding -> reconciler.obstacle(binding, uptime))
                .orElse(Optional.of("the master did not assign it to this task"))
                .map(cause -> "Cannot mount volume '%1$s': %2$s. See 'moor volume describe %1$s'."
                        .formatted(mount.name(), cause));
    }

    private void start(ContainerConfig waiting) {
        var id = waiting.containerId();
        var copies = waiting.task().volumes().stream()
                .flatMap(mount -> mount.binding().flatMap(reconciler::current).stream())
                .toList();
        var config = VolumeTasks.withPaths(
                waiting, binding -> reconciler.current(binding).map(store::data));
        try {
            if (isBeingSeeded(copies) || !tasks.reserve(config)) {
                control.report(new ContainerEvent.Progress(
                        id, TaskPreparation.message(List.of("volumes"), "Waiting while a volume is being copied.")));
                return;
            }
            for (var copy : copies) {
                if (store.allowSeeding(
                        copy,
                        id,
                        config.hasImage()
                                && tasks.using(List.of(copy.binding())).size() == 1)) {
                    seeding.put(copy.directory(), id);
                }
            }
            leases.refresh();
            tasks.launch(config);
        } catch (IOException e) {
            tasks.cancel(id, "Cannot prepare the task's volumes: %s. Check the agent's disk.".formatted(e));
        }
    }

    private boolean isBeingSeeded(List<LocalCopy> copies) throws IOException {
        for (var copy : copies) {
            if (seeding.containsKey(copy.directory()) || !store.revokeSeeding(copy)) {
                return true;
            }
        }
        return false;
    }
}
