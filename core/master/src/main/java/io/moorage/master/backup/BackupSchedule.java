package io.moorage.master.backup;

import java.time.Duration;

/** How often automatic backups are written, and how many stay in the store. */
public record BackupSchedule(Duration interval, int keep) {
    public static final int KEEP_MAX = 1_000;
}
