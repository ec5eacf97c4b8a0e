package io.moorage.master.snapshots;

import io.moorage.api.ClusterId;
import io.moorage.engine.command.VolumeChange;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The named volumes as one leadership sees them. Thread-safe. */
interface VolumeRegistry {
    ClusterId clusterId();

    /** Returns the committed records by ID, or throws an {@link HttpException} once the leadership has ended. */
    Map<String, NamedVolume> volumes();

    /** Returns whether the cluster is on hold after a restore. */
    boolean held();

    /** Throws an {@link HttpException} if another master may have been elected. Blocks briefly while that is uncertain. */
    void requireLease();

    /** Submits a change, which may be lost or rejected. */
    void submit(VolumeChange change);

    default boolean matches(String volumeId, Predicate<NamedVolume> condition) {
        return Optional.ofNullable(volumes().get(volumeId)).filter(condition).isPresent();
    }

    /** Waits up to five seconds for a record to meet a condition, and returns it if it does. */
    default Optional<NamedVolume> await(String volumeId, Predicate<NamedVolume> condition) throws InterruptedException {
        for (int poll = 0; poll < 100 && !matches(volumeId, condition); poll++) {
            Thread.sleep(50);
        }
        return Optional.ofNullable(volumes().get(volumeId)).filter(condition);
    }

    /** Returns the snapshots of a volume from which it or other volumes are being restored. */
    default Set<String> sourcesIn(String volumeId) {
        return volumes().values().stream()
                .filter(volume -> volume.destroyedAt().isEmpty())
                .flatMap(volume -> sourceOf(volume).stream())
                .filter(source -> source.volumeId().equals(volumeId))
                .map(VolumeSource.Snapshot::snapshotId)
                .collect(Collectors.toSet());
    }

    static Optional<VolumeSource.Snapshot> sourceOf(NamedVolume volume) {
        return volume.source().filter(VolumeSource.Snapshot.class::isInstance).map(VolumeSource.Snapshot.class::cast);
    }
}
