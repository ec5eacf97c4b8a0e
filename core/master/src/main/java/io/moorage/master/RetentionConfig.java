package io.moorage.master;

import io.moorage.master.archive.ArchiveConfig;
import io.moorage.master.backup.BackupConfig;
import io.moorage.master.bundles.BundleConfig;
import io.moorage.master.taskhistory.HistoryConfig;
import java.util.Optional;

/** The settings of what outlives a task. */
public record RetentionConfig(
        HistoryConfig history, Optional<ArchiveConfig> archive, BundleConfig bundles, Optional<BackupConfig> backups) {
    public static final RetentionConfig DEFAULT =
            new RetentionConfig(HistoryConfig.DEFAULT, Optional.empty(), BundleConfig.DEFAULT, Optional.empty());
}
