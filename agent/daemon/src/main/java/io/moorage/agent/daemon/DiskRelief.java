package io.moorage.agent.daemon;

import io.moorage.agent.daemon.disk.TaskLog;
import io.moorage.agent.daemon.journal.Recovery;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Frees space on a nearly full disk without harming tasks: deletes old sandboxes, then trims the largest logs. Used by one thread. */
public final class DiskRelief {
    private static final Logger LOG = LoggerFactory.getLogger(DiskRelief.class);
    private static final long RESERVE_BYTES_MAX = 1L << 30;
    private static final long LOG_BYTES_MIN = 1 << 20;

    private final Path workDirectory;
    private final OldSandboxes sandboxes;
    private final Set<TaskLog> reported = new HashSet<>();

    DiskRelief(Path workDirectory, OldSandboxes sandboxes) {
        this.workDirectory = workDirectory;
        this.sandboxes = sandboxes;
    }

    /** Makes room for a process that is about to start this agent. Does nothing if the agent is running. */
    public static void beforeStart(Path dataDirectory, Path workDirectory) {
        if (spareBytes(workDirectory) >= 0) {
            return;
        }
        try {
            var lock = DataLock.take(dataDirectory);
            try (lock) {
                var image = Recovery.read(dataDirectory.resolve("journal")).image();
                try (var old = new OldSandboxes(
                        workDirectory, SandboxRetention.DEFAULT, () -> image, InstantSource.system())) {
                    new DiskRelief(workDirectory, old).free();
                }
            }
        } catch (IOException e) {
            LOG.warn("Cannot free disk space in '{}': {}", workDirectory, e.toString());
        }
    }

    /** The space that should stay free: a tenth of the disk, at most 1 GiB. */
    static long reserveBytes(Path directory) {
        return Math.min(directory.toFile().getTotalSpace() / 10, RESERVE_BYTES_MAX);
    }

    /** The free space beyond the reserve; negative under disk pressure. */
    static long spareBytes(Path directory) {
        return directory.toFile().getUsableSpace() - reserveBytes(directory);
    }

    /** Frees space until the reserve is restored, and returns whether it is. */
    boolean free() throws IOException {
        sandboxes.removeOldestUntil(this::enough);
        return enough() || trimLogs();
    }

    private boolean enough() {
        return spareBytes(workDirectory) >= 0;
    }

    /** Halves the largest log until there is enough space. */
    private boolean trimLogs() throws IOException {
        var sizes = new HashMap<TaskLog, Long>();
        for (var sandbox : sandboxes.all()) {
            TaskLog.of(sandbox).forEach(log -> sizes.put(log, log.keptBytes()));
        }
        reported.retainAll(sizes.keySet());
        while (!enough()) {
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
