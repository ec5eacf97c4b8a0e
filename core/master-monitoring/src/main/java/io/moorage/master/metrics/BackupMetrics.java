package io.moorage.master.metrics;

import io.moorage.endpoints.metrics.Scrape;
import io.moorage.protocol.api.BackupApi;

/** The metrics of automatic backups. Only the leader knows the backups in the store. */
final class BackupMetrics {
    private BackupMetrics() {}

    static void collect(Scrape scrape, BackupApi.BackupStatus status) {
        if (status.enabled()) {
            scrape.counter("moorage_backup_failures_total", "Failed attempts to write a backup.", status.failures());
            scrape.flag(
                    "moorage_backup_problem",
                    "Whether backups are late, failing or incomplete.",
                    status.problem().isPresent());
            status.newestAt()
                    .ifPresent(at -> scrape.gauge(
                            "moorage_backup_newest_timestamp_seconds",
                            "When the newest backup was taken.",
                            at.getEpochSecond()));
        }
    }
}
