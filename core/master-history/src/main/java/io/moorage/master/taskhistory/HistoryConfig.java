package io.moorage.master.taskhistory;

import io.moorage.master.settings.Setting;
import io.moorage.master.settings.Settings;
import java.time.Duration;
import java.util.Optional;

/**
 * The limits of the task history. Tasks are deleted when any is exceeded. With an age of zero, nothing is recorded.
 *
 * @param archiveQuotaBytes the size of one top-level role's files in the archive
 */
public record HistoryConfig(Duration ageMax, long bytesMax, Optional<Long> archiveQuotaBytes) {
    public static final HistoryConfig DEFAULT = new HistoryConfig(Duration.ofDays(30), 2L << 30);

    public HistoryConfig(Duration ageMax, long bytesMax) {
        this(ageMax, bytesMax, Optional.empty());
    }

    /** While logs are {@code archived}, the history lasts at least a day. */
    public static HistoryConfig of(Settings settings, boolean archived) {
        return new HistoryConfig(
                Duration.ofDays(Math.max(archived ? 1 : 0, settings.get(Setting.HISTORY_DAYS))),
                settings.get(Setting.HISTORY_MAX),
                settings.find(Setting.ARCHIVE_QUOTA));
    }
}
