package io.moorage.master.snapshots;

import io.moorage.link.volume.NamedVolume;
import io.moorage.master.settings.Setting;
import io.moorage.master.settings.Settings;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;

/**
 * The settings of stored snapshots.
 *
 * @param quotaBytes of one top-level role; if absent, it follows from the role's volumes
 */
public record SnapshotConfig(Optional<Long> quotaBytes, Duration verifyEvery) {

    private static final long SPARE_MIB = 1_024;

    /** By default there is room for all automatic and requested snapshots and two more, even if they share no data. */
    long quotaFor(Collection<NamedVolume> volumes) {
        double mib = volumes.stream()
                // No disk limits the size of a volume that was never placed.
                .filter(volume ->
                        volume.holder().isPresent() || !volume.snapshots().isEmpty())
                .mapToDouble(
                        volume -> volume.sizeMib() * (2.0 * volume.settings().snapshotsKept() + 2))
                .sum();
        return quotaBytes.orElse((long) ((mib + SPARE_MIB) * (1 << 20)));
    }

    public static SnapshotConfig of(Settings settings) {
        return new SnapshotConfig(
                settings.find(Setting.SNAPSHOT_QUOTA), Duration.ofHours(settings.get(Setting.SNAPSHOT_VERIFY_HOURS)));
    }
}
