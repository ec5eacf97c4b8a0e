package io.moorage.agent.daemon.volumes;

import io.moorage.agent.daemon.volumes.guard.Leases;
import io.moorage.agent.engine.volumes.LocalCopy;
import io.moorage.agent.engine.volumes.VolumeReconciler;
import io.moorage.api.ContainerId;
import io.moorage.api.VolumeMount;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Admits waiting containers once all of their volumes can be mounted. Runs on the thread of the reconciler. */
final class MountAdmission {
    /** Orders and the first lease follow a launch within moments. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(30);

    private final VolumeReconciler reconciler;
    private final VolumeTasks tasks;
    private final CopyStore store;
    private final Leases leases;
    private final Map<ContainerId, Duration> blockedSince = new HashMap<>();

    /** The container whose image may fill a copy. No other may start before it has, because root writes those files. */
    private final Map<String, ContainerId> seeding = new HashMap<>();

    MountAdmission(VolumeReconciler reconciler, VolumeTasks tasks, CopyStore store, Leases leases) {
        this.reconciler = reconciler;
        this.tasks = tasks;
        this.store = store;
        this.leases = leases;
    }

    void run(Duration uptime) {
        var waiting = tasks.waiting();
        blockedSince
                .keySet()
                .retainAll(waiting.stream()
                        .map(task -> task.config().containerId())
                        .collect(Collectors.toSet()));
        seeding.values()
                .removeIf(id -> tasks.find(id).filter(task -> !task.started()).isEmpty());
        for (var task : waiting) {
            var id = task.config().containerId();
            var obstacle = task.config().task().volumes().stream()
                    .flatMap(mount -> obstacle(mount, uptime).stream())
                    .findFirst();
            if (obstacle.isEmpty()) {
                blockedSince.remove(id);
                admit(task);
            } else if (uptime.minus(blockedSince.computeIfAbsent(id, key -> uptime))
                            .compareTo(WAIT_MAX)
                    >= 0) {
                task.fail(obstacle.get());
            } else {
                task.progress().accept("Waiting, because " + obstacle.get());
            }
        }
    }

    private Optional<String> obstacle(VolumeMount mount, Duration uptime) {
        return mount.binding()
                .map(binding -> reconciler.obstacle(binding, uptime))
                .orElse(Optional.of("the master did not assign it to this task"))
                .map(cause -> "volume '%1$s' cannot be mounted: %2$s. See 'moor volume describe %1$s'."
                        .formatted(mount.name(), cause));
    }

    private void admit(VolumeTasks.Waiting task) {
        var waiting = task.config();
        var id = waiting.containerId();
        var copies = waiting.task().volumes().stream()
                .flatMap(mount -> mount.binding().flatMap(reconciler::current).stream())
                .toList();
        var config = VolumeTasks.withPaths(
                waiting, binding -> reconciler.current(binding).map(store::data));
        try {
            if (isBeingSeeded(copies) || !tasks.reserve(config)) {
                task.progress().accept("Waiting while a volume is being copied.");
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
            task.result().complete(config);
        } catch (IOException e) {
            task.fail("its volumes cannot be prepared: %s. Check the agent's disk.".formatted(e));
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
