package io.moorage.master.snapshots;

import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides which snapshots and repositories may be deleted. Pure. */
final class Retention {
    /** Keeps a deletion apart from a last-second request to bring the volume back. */
    private static final Duration MARGIN = Duration.ofMinutes(1);

    private Retention() {}

    static boolean isExpired(NamedVolume volume, Instant now) {
        return !volume.unconfirmed()
                && volume.destroyedAt()
                        .filter(at ->
                                at.plus(NamedVolume.RETENTION).plus(MARGIN).isBefore(now))
                        .isPresent();
    }

    /** Returns whether an agent has the data. Otherwise the snapshots may be all that is left. */
    static boolean allowsChanges(NamedVolume volume) {
        return !volume.unconfirmed()
                && (volume.state() == NamedVolume.State.READY || volume.state() == NamedVolume.State.MOVING);
    }

    /**
     * Returns the snapshots that enough newer ones of their kind have replaced, whatever their age. While some are damaged, only those
     * expire, and only verified snapshots replace them.
     */
    static Set<String> expired(NamedVolume volume) {
        boolean damage = hasDamage(volume);
        var snapshots = volume.snapshots();
        var expired = new HashSet<String>();
        for (int i = 0; i < snapshots.size(); i++) {
            var snapshot = snapshots.get(i);
            long replacements = snapshots.subList(i + 1, snapshots.size()).stream()
                    .filter(newer -> damage
                            ? snapshot.damaged()
                                    && !newer.damaged()
                                    && newer.verifiedAt().isPresent()
                            : newer.request().automatic() == snapshot.request().automatic())
                    .count();
            if (replacements >= volume.settings().snapshotsKept()) {
                expired.add(snapshot.id());
            }
        }
        return expired;
    }

    static boolean hasDamage(NamedVolume volume) {
        return volume.snapshots().stream().anyMatch(VolumeSnapshot::damaged);
    }

    static Set<String> ids(NamedVolume volume) {
        return volume.snapshots().stream().map(VolumeSnapshot::id).collect(Collectors.toSet());
    }

    /** Returns false for the path of any other snapshot. */
    static boolean showsOnly(Set<String> snapshotIds, String path) {
        return !path.startsWith(RepositoryObjects.SNAPSHOTS)
                || snapshotIds.contains(path.substring(RepositoryObjects.SNAPSHOTS.length()));
    }
}
