package io.moorage.agent.daemon;

import io.moorage.agent.daemon.disk.DiskSpace;
import io.moorage.agent.daemon.disk.HostDisk;
import io.moorage.agent.daemon.disk.TaskLog;
import io.moorage.agent.daemon.journal.Recovery;
import io.moorage.api.TaskMailbox;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Frees space on a nearly full disk without harming tasks: deletes unused images, cached files and old sandboxes, then trims the largest logs. Used by one thread. */
public final class DiskRelief {
    private static final Logger LOG = LoggerFactory.getLogger(DiskRelief.class);
    private static final long LOG_BYTES_MIN = 1 << 20;

    /** A start unpacks plugins, which takes about as many files as this many launches. */
    private static final int START_LAUNCHES = 100;

    private static final long START_BYTES = 128 << 20;

    /** Older outputs, and those beyond the count, have probably been read. */
    private static final Duration OUTPUTS_SPARED_FOR = Duration.ofDays(1);

    private static final int OUTPUTS_SPARED_MAX = 20_000;

    private final Path workDirectory;
    private final OldSandboxes sandboxes;
    private final HostDisk host;
    private final boolean managed;
    private final Set<TaskLog> reported = new HashSet<>();

    /** The sandboxes of the latest tasks with outputs, oldest first. Any thread may use it. */
    private final Set<Path> withOutputs = Collections.synchronizedSet(new LinkedHashSet<>());

    DiskRelief(Path workDirectory, OldSandboxes sandboxes, HostDisk host, boolean managed) {
        this.host = host;
        this.managed = managed;
        this.workDirectory = workDirectory;
        this.sandboxes = sandboxes;
        sandboxes.spare(this::hasRecentOutputs);
        if (managed) {
            sandboxes.freeFirst(enough -> removeImagesAndCaches(host, workDirectory, enough));
        }
    }

    /** Makes room for a process that is about to start this agent. Does nothing if the agent is running. */
    public static void beforeStart(Path dataDirectory, Path workDirectory, boolean managed) {
        beforeStart(dataDirectory, workDirectory, managed, () -> DiskSpace.read(workDirectory));
    }

    static void beforeStart(Path dataDirectory, Path workDirectory, boolean managed, Supplier<DiskSpace> space) {
        // Images cannot be removed yet, so a managed agent frees only what its start needs.
        BooleanSupplier enough = () -> space.get().hasRoomFor(START_LAUNCHES) || (managed && canStart(space.get()));
        if (enough.getAsBoolean()) {
            return;
        }
        try {
            var lock = DataLock.take(dataDirectory);
            try (lock) {
                var image = Recovery.read(dataDirectory.resolve("journal")).image();
                try (var old = new OldSandboxes(
                        workDirectory, SandboxRetention.DEFAULT, () -> image, InstantSource.system())) {
                    if (!old.removeOldestUntil(enough, sandbox -> false)) {
                        new DiskRelief(workDirectory, old, HostDisk.NONE, false).trimLogs(enough);
                    }
                }
            }
        } catch (IOException e) {
            LOG.warn("Cannot free disk space in '{}': {}", workDirectory, e.toString());
        }
    }

    private static boolean canStart(DiskSpace space) {
        return space.freeBytes() >= Math.min(START_BYTES, space.reserveBytes() / 2)
                && (!space.inodes().limited()
                        || space.inodes().free() >= (long) START_LAUNCHES * DiskSpace.INODES_PER_LAUNCH);
    }

    /** Frees space for the reserve and the starting tasks, and returns whether the reserve is restored. */
    boolean free(IntSupplier starting) throws IOException {
        BooleanSupplier enough = () -> DiskSpace.read(workDirectory).hasRoomFor(starting.getAsInt());
        // Old sandboxes hold logs, which cannot be fetched again.
        if ((managed && removeImagesAndCaches(host, workDirectory, enough))
                || sandboxes.removeOldestUntil(enough, this::hasRecentOutputs)
                || (!managed && shrinkCaches(host, workDirectory, enough))) {
            return true;
        }
        return (!lacksBytes() || trimLogs(enough))
                && DiskSpace.read(workDirectory).missingInodes() <= 0;
    }

    /** Removes unused images and then cached files from a disk, and returns whether that was enough. */
    static boolean removeImagesAndCaches(HostDisk host, Path disk, BooleanSupplier enough) {
        return removeUntil(enough, () -> host.removeImage(disk, Duration.ZERO)) || shrinkCaches(host, disk, enough);
    }

    private static boolean shrinkCaches(HostDisk host, Path disk, BooleanSupplier enough) {
        return host.caches().stream()
                .anyMatch(cache -> removeUntil(enough, () -> cache.removeOne().test(disk)));
    }

    /** Checks after each removal instead of adding up sizes, because images share layers. */
    static boolean removeUntil(BooleanSupplier enough, BooleanSupplier removeOne) {
        while (!enough.getAsBoolean()) {
            if (!removeOne.getAsBoolean()) {
                return false;
            }
        }
        return true;
    }

    /** Returns the runtimes' files if they count toward evictions. */
    HostDisk managedFiles() {
        return managed ? host : HostDisk.NONE;
    }

    /** Makes {@link #free} keep the sandbox of a task whose outputs, or a slot whose results, may still be needed. */
    void spareOutputs(ContainerConfig container) {
        if (TaskMailbox.isRequestedBy(container.task())
                || container
                        .task()
                        .files()
                        .filter(files -> !files.outputs().isEmpty())
                        .isPresent()) {
            synchronized (withOutputs) {
                withOutputs.add(Path.of(container.sandbox()));
                if (withOutputs.size() > OUTPUTS_SPARED_MAX) {
                    withOutputs.remove(withOutputs.iterator().next());
                }
            }
        }
    }

    void discardOutputs(ContainerConfig container) {
        withOutputs.remove(Path.of(container.sandbox()));
    }

    /** Deletes the spared sandboxes too, and returns whether that was enough. */
    boolean deleteOutputs(IntSupplier starting) throws IOException {
        return !withOutputs.isEmpty()
                && sandboxes.removeOldestUntil(
                        () -> DiskSpace.read(workDirectory).hasRoomFor(starting.getAsInt()), sandbox -> false);
    }

    private boolean hasRecentOutputs(Path sandbox) {
        return withOutputs.contains(sandbox) && !sandboxes.finishedLongerAgo(sandbox, OUTPUTS_SPARED_FOR);
    }

    private boolean lacksBytes() {
        return DiskSpace.read(workDirectory).missingBytes() > 0;
    }

    /** Halves the largest log until there is enough space. */
    private boolean trimLogs(BooleanSupplier enough) throws IOException {
        var sizes = new HashMap<TaskLog, Long>();
        for (var sandbox : sandboxes.all()) {
            TaskLog.of(sandbox).forEach(log -> sizes.put(log, log.keptBytes()));
        }
        reported.retainAll(sizes.keySet());
        while (lacksBytes() && !enough.getAsBoolean()) {
            var largest = sizes.entrySet().stream()
                    .filter(log -> log.getValue() > LOG_BYTES_MIN + 2 * TaskLog.TRIM_UNIT_BYTES)
                    .max(Map.Entry.comparingByValue());
            if (largest.isEmpty()) {
                return false;
            }
            long keep = Math.max(LOG_BYTES_MIN, largest.get().getValue() / 2);
            trim(largest.get().getKey(), keep);
            largest.get().setValue(keep);
        }
        return true;
    }

    private void trim(TaskLog log, long keep) {
        try {
            log.trimTo(keep);
            if (reported.add(log)) {
                LOG.warn("The disk is nearly full; trimming '{}'. Limit output with --task-log-max.", log.file());
            }
        } catch (IOException noHoles) {
            LOG.warn(
                    "Cannot trim '{}': {}. Emptying it, because the disk is nearly full.",
                    log.file(),
                    noHoles.getMessage());
            try {
                log.clear();
            } catch (IOException e) {
                LOG.warn("Cannot empty '{}': {}.", log.file(), e.getMessage());
            }
        }
    }
}
