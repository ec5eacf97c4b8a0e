package io.moorage.master;

import io.moorage.master.archive.ArchiveConfig;
import io.moorage.master.backup.BackupConfig;
import io.moorage.master.stores.StoreLocations;
import java.util.Optional;

/**
 * The stores that a master's flags name.
 *
 * @param bundles an absolute path, or {@code SCHEME://...}
 */
public record RetentionConfig(
        Optional<ArchiveConfig> archive, Optional<String> bundles, Optional<BackupConfig> backups) {
    public static final RetentionConfig DEFAULT =
            new RetentionConfig(Optional.empty(), Optional.empty(), Optional.empty());

    /** Returns whether {@code --backups} names the archive. */
    boolean backsUpToArchive() {
        return backups.filter(BackupConfig::byDefault).isEmpty() && backsUpTo(archive.map(ArchiveConfig::location));
    }

    boolean backsUpToMainStore() {
        return backups.filter(BackupConfig::byDefault).isPresent() || backsUpToArchive();
    }

    boolean backsUpToBundleStore() {
        return bundles.isPresent() ? backsUpTo(bundles) : backsUpToMainStore();
    }

    private boolean backsUpTo(Optional<String> location) {
        return location.isPresent()
                && location.map(StoreLocations::normalized)
                        .equals(backups.map(config -> StoreLocations.normalized(config.location())));
    }
}
