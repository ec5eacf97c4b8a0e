package io.moorage.master.backup;

import io.moorage.master.settings.Setting;
import io.moorage.master.settings.Settings;
import java.time.Duration;

/** How often automatic backups are written, and how many stay in the store. */
public record BackupSchedule(Duration interval, int keep) {
    public static BackupSchedule of(Settings settings) {
        return new BackupSchedule(settings.get(Setting.BACKUP_INTERVAL), settings.get(Setting.BACKUP_KEEP));
    }
}
