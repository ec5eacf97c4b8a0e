package io.moorage.agent.daemon.volumes;

import io.moorage.agent.daemon.volumes.VolumeTasks.Mounted;
import io.moorage.agent.daemon.volumes.copy.StagingCopy;
import io.moorage.agent.daemon.volumes.copy.VolumeDirectories;
import io.moorage.agent.daemon.volumes.guard.Freeze;
import io.moorage.agent.daemon.volumes.restic.SnapshotRepository;
import io.moorage.agent.engine.volumes.LocalCopy;
import io.moorage.api.VolumeSettings;
import io.moorage.link.volume.VolumeCopy.SnapshotResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes snapshots: copy ahead, run the hooks, freeze, copy the rest, thaw, and only then back up. Blocks; thread-safe. */
final class Snapshots {
    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);
    private static final int CONCURRENT_MAX = 4;
    /** Hooks and huge sparse files can make snapshots take very long, which must not hold up another team's. */
    private static final int PER_TEAM_MAX = 2;

    private final CopyStore store;
    private final CopyMeter meter;
    private final VolumeTasks tasks;
    private final TaskControl control;
    private final HostedVolumes.Backup backup;
    private final Semaphore slots = new Semaphore(CONCURRENT_MAX, true);
    private final Map<String, Semaphore> teamSlots = new ConcurrentHashMap<>();

    Snapshots(CopyStore store, CopyMeter meter, VolumeTasks tasks, TaskControl control, HostedVolumes.Backup backup) {
        this.store = store;
        this.meter = meter;
        this.tasks = tasks;
        this.control = control;
        this.backup = backup;
    }

    /** Takes one request's snapshots, and passes on each one that is complete. */
    void take(List<LocalCopy> copies, BiConsumer<LocalCopy, SnapshotResult> results)
            throws IOException, InterruptedException {
        var team = copies.getFirst().volume().role().value().split("/", 2)[0];
        var own = teamSlots.computeIfAbsent(team, name -> new Semaphore(PER_TEAM_MAX, true));
        own.acquire();
        try {
            stageAndBackUp(copies, results);
        } finally {
            own.release();
        }
    }

    private void stageAndBackUp(List<LocalCopy> copies, BiConsumer<LocalCopy, SnapshotResult> results)
            throws IOException, InterruptedException {
        var staged = new LinkedHashMap<LocalCopy, StagingCopy>();
        slots.acquire();
        try {
            for (var copy : copies) {
                stage(copy, staged);
            }
            var direct = new LinkedHashMap<LocalCopy, SnapshotResult>();
            Duration frozen;
            try (var hooks = new SnapshotHooks(control, SnapshotHooks.TIME_MAX)) {
                frozen = capture(copies, staged, hooks);
                for (var copy : copies) {
                    if (!staged.containsKey(copy)) {
                        direct.put(copy, backUp(copy, store.data(copy), Duration.ZERO));
                    }
                }
            }
            direct.forEach(results);
            for (var copy : staged.keySet()) {
                results.accept(copy, backUp(copy, stagedData(copy), frozen));
            }
        } finally {
            slots.release();
            // This thread can be interrupted at any time, which would leave the staging copies behind.
            CompletableFuture.runAsync(
                            () -> staged.forEach(this::discard),
                            Thread.ofPlatform().daemon()::start)
                    .join();
        }
    }

    /** Without a freeze, no staging space is reserved, and the backup reads the volume itself between the hooks. */
    private void stage(LocalCopy copy, Map<LocalCopy, StagingCopy> staged) throws IOException {
        store.deleteStaging(copy);
        if (copy.volume().settings().freezeMax().isZero()) {
            return;
        }
        CopyStore.createPrivate(store.staging(copy));
        var staging = new StagingCopy(store.data(copy), stagedData(copy));
        staged.put(copy, staging);
        long used = meter.measure(copy);
        var room = meter.claim(
                stagedData(copy), VolumeDirectories.clones(store.staging(copy)) ? 0 : used, "the staging copy");
        try {
            staging.prepare();
        } finally {
            room.release();
        }
    }

    private Duration capture(List<LocalCopy> copies, Map<LocalCopy, StagingCopy> staged, SnapshotHooks hooks)
            throws IOException, InterruptedException {
        var bindings = copies.stream().map(LocalCopy::binding).toList();
        tasks.hold(bindings);
        try {
            hooks.before(copies, tasks.using(bindings));
            var users =
                    tasks.using(staged.keySet().stream().map(LocalCopy::binding).toList());
            if (!users.isEmpty()) {
                return captureFrozen(staged, users);
            }
            for (var staging : staged.values()) {
                staging.capture(VolumeSettings.FREEZE_MAX);
            }
            return Duration.ZERO;
        } finally {
            tasks.release(bindings);
        }
    }

    private Duration captureFrozen(Map<LocalCopy, StagingCopy> staged, List<Mounted> users)
            throws IOException, InterruptedException {
        var limit = Collections.min(staged.keySet().stream()
                .map(copy -> copy.volume().settings().freezeMax())
                .toList());
        tasks.markFrozen(users, true);
        try (var freeze = new Freeze(users.stream().map(Mounted::processes).toList(), limit)) {
            freeze.begin();
            try {
                for (var staging : staged.values()) {
                    staging.capture(freeze.remaining());
                }
            } catch (StagingCopy.DeadlineException e) {
                throw freeze.exceeded();
            }
            return limit.minus(freeze.remaining());
        } finally {
            tasks.markFrozen(users, false);
        }
    }

    private SnapshotResult backUp(LocalCopy copy, Path directory, Duration frozen) throws InterruptedException {
        var request = copy.volume().snapshotRequest().orElseThrow().id();
        try {
            var stored = backup.store(copy.volume(), directory);
            return new SnapshotResult(request, stored.snapshotId(), stored.bytes(), frozen, "");
        } catch (IOException e) {
            return new SnapshotResult(request, "", 0, frozen, VolumeJobs.describe(e));
        }
    }

    private Path stagedData(LocalCopy copy) {
        return store.staging(copy).resolve(SnapshotRepository.DATA);
    }

    private void discard(LocalCopy copy, StagingCopy staging) {
        try {
            staging.close();
            store.deleteStaging(copy);
        } catch (IOException e) {
            LOG.warn("Cannot delete '{}': {}. The next snapshot tries again.", store.staging(copy), e.toString());
        }
    }
}
