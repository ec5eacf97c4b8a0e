package io.moorage.agent.daemon.volumes;

import io.moorage.agent.daemon.disk.DiskSpace;
import io.moorage.agent.daemon.disk.VolumeUsage;
import io.moorage.agent.engine.volumes.LocalCopy;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Measures copies, applies their sizes, and checks the room for new data. Thread-safe. */
final class CopyMeter {
    /** A cautious rate for comparing a volume with its staging copy. */
    private static final long COMPARED_MIB_PER_SECOND = 500;

    private record Limit(long sizeMib, boolean enforced) {}

    /** Room that a job is about to fill. */
    interface Claim {
        void release();
    }

    private final CopyStore store;
    private final Map<String, Long> used = new ConcurrentHashMap<>();
    private final Map<String, Limit> limits = new ConcurrentHashMap<>();
    private final Map<Path, Long> claims = new ConcurrentHashMap<>();
    private volatile Map<String, Long> byKind = Map.of();

    CopyMeter(CopyStore store) {
        this.store = store;
    }

    /** Visits every file of the copies. A kept copy does not change, so it is visited once. */
    void measureAll(List<LocalCopy> copies, boolean clones) throws IOException {
        var names = copies.stream().map(LocalCopy::directory).collect(Collectors.toSet());
        used.keySet().retainAll(names);
        limits.keySet().retainAll(names);
        var kinds = new HashMap<String, Long>();
        for (var copy : copies) {
            boolean kept = copy.state() == VolumeCopy.State.KEPT;
            kinds.merge(
                    kept ? "kept-volumes" : "volumes",
                    kept && usedBytes(copy) > 0 ? usedBytes(copy) : measure(copy),
                    Long::sum);
            if (!clones && Files.exists(store.staging(copy))) {
                kinds.merge("volumes", VolumeUsage.bytes(store.staging(copy)), Long::sum);
            }
        }
        byKind = kinds;
    }

    long measure(LocalCopy copy) throws IOException {
        long bytes = VolumeUsage.bytes(store.data(copy));
        used.put(copy.directory(), bytes);
        return bytes;
    }

    long usedBytes(LocalCopy copy) {
        return used.getOrDefault(copy.directory(), 0L);
    }

    Map<String, Long> byKind() {
        return byKind;
    }

    /** Applies the size of a current copy if it has changed, and returns whether it is enforced. */
    boolean enforce(LocalCopy copy) {
        long size = copy.volume().sizeMib();
        return copy.state() == VolumeCopy.State.CURRENT
                && limits.compute(
                                copy.directory(),
                                (name, old) -> old != null && old.sizeMib() == size
                                        ? old
                                        : new Limit(size, SizeLimit.apply(store.data(copy), size << 20)))
                        .enforced();
    }

    /** Claims room for a directory, beside the agent's reserve and what other jobs have yet to write. */
    synchronized Claim claim(Path directory, long bytes, String purpose) throws IOException {
        long free = -DiskSpace.read(directory.resolveSibling("")).missingBytes();
        for (var other : claims.entrySet()) {
            free -= Math.max(0, other.getValue() - VolumeUsage.bytes(other.getKey()));
        }
        if (bytes > 0 && bytes > free) {
            throw new IOException("the agent has no room for %s: it needs %d MiB, and %d MiB are free"
                    .formatted(purpose, Math.ceilDiv(bytes, 1 << 20), Math.max(0, free) >> 20));
        }
        claims.put(directory, bytes);
        return () -> claims.remove(directory);
    }

    /** Returns why the snapshots of a full volume are likely to fail, or an empty string. */
    static String warning(NamedVolume volume, boolean clones) {
        var settings = volume.settings();
        var needed = Duration.ofSeconds(volume.sizeMib()).dividedBy(COMPARED_MIB_PER_SECOND);
        return clones
                        || settings.snapshotEvery().isZero()
                        || settings.freezeMax().isZero()
                        || needed.compareTo(settings.freezeMax()) <= 0
                ? ""
                : "This host's file system cannot clone files, so a snapshot of the full volume needs a freeze of about %d s, which exceeds the limit. Raise 'freeze', use hooks with 'freeze: off', or use a host with btrfs or XFS."
                        .formatted(Math.ceilDiv(needed.toMillis(), 1000));
    }
}
