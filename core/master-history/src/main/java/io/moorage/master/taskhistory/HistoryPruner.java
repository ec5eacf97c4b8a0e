package io.moorage.master.taskhistory;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Deletes the records that exceed the history's limits, within one transaction. The masters' files differ in size, so only the leader
 * chooses what a full history loses. It records that as a {@link HistoryEntry.Cutoff}, which every master applies.
 *
 * @param archived whether the cluster has an archive, from which the leader must delete the same tasks
 */
record HistoryPruner(Sqlite db, long self, boolean leads, boolean archived) {
    private static final int BATCH_SIZE = 2_000;
    private static final int EXPIRED_MAX = 1_000_000;

    /** The usual size of a record on disk. */
    private static final int RECORD_BYTES = 1_024;

    /** Roles of equal size take turns to lose one in this many of their tasks. */
    private static final int TURN_DIVISOR = 100;

    private static final String TOO_OLD =
            "SELECT seq FROM entries WHERE ended < ? AND owner > 0 ORDER BY ended LIMIT " + BATCH_SIZE;
    private static final String CUT_OFF = """
            SELECT task.seq FROM cutoffs CROSS JOIN entries AS task INDEXED BY by_tenant
            WHERE task.tenant = cutoffs.tenant AND task.ended <= cutoffs.ended LIMIT %d""".formatted(BATCH_SIZE);

    /** The archive's quota spares tasks that ended this recently, so that their outputs can be fetched. */
    static final Duration KEPT_AT_LEAST = Duration.ofHours(1);

    /** The end of the last task that must go to free a number of bytes. */
    private static final String FREEING = """
            SELECT max(ended) FROM (SELECT ended, sum(bytes) OVER (ORDER BY ended ROWS UNBOUNDED PRECEDING) - bytes AS freed
            FROM entries INDEXED BY by_bytes WHERE bytes > 0 AND tenant = ? AND ended < ?) WHERE freed < ?""";

    private record Tenant(String name, long tasks) {}

    /** Deletes some tasks, and returns whether there may be more. The last call deletes the other old records. */
    boolean prune(HistoryConfig limits, Instant now) throws SQLException, IOException {
        long oldest = now.minus(limits.ageMax()).toEpochMilli();
        if (delete(TOO_OLD, oldest)
                || delete(CUT_OFF)
                || (leads && (shortenLargestTenant(limits.bytesMax()) || enforceArchiveQuota(limits, now)))) {
            return true;
        }
        // The last change of capacity before that time still holds then, unless it is a removal.
        db.update("""
                DELETE FROM entries AS old WHERE family IS NULL AND ended < ?1 AND (failed OR EXISTS (SELECT 1 FROM entries INDEXED BY by_id
                    WHERE subject = old.subject AND framework = '' AND agent = '' AND launched > old.launched AND launched < ?1))
                """, oldest);
        db.update("DELETE FROM entries WHERE seq IN (SELECT seq FROM cutoffs WHERE ended < ?)", oldest);
        db.update("DELETE FROM tenants WHERE tasks = 0");
        return false;
    }

    /** Returns false if the history fits, or has no task that has ended. */
    private boolean shortenLargestTenant(long bytesMax) throws SQLException, IOException {
        long bytes =
                (db.number("PRAGMA page_count") - db.number("PRAGMA freelist_count")) * db.number("PRAGMA page_size");
        // Queued deletions do not count, or a store that is down would empty the history.
        long queued = db.number("SELECT (SELECT max(seq) FROM expired) - (SELECT min(seq) FROM expired)");
        long excess = bytes - queued * RECORD_BYTES - bytesMax;
        var tenants = db.query(
                "SELECT name, tasks FROM tenants WHERE tasks > 0 ORDER BY tasks DESC, name LIMIT 2",
                row -> new Tenant(row.getString(1), row.getLong(2)));
        if (excess <= 0 || tenants.isEmpty()) {
            return false;
        }
        var largest = tenants.getFirst();
        long lead = largest.tasks() - (tenants.size() > 1 ? tenants.getLast().tasks() : 0);
        long count = Math.min(excess / RECORD_BYTES, Math.max(lead, largest.tasks() / TURN_DIVISOR));
        long through = db.number(
                "SELECT max(ended) FROM (SELECT ended FROM entries INDEXED BY by_tenant WHERE tenant = ? ORDER BY ended LIMIT ?)",
                largest.name(),
                Math.clamp(count, 1, BATCH_SIZE));
        new HistoryWriter(db, self)
                .put(new HistoryEntry.Cutoff(largest.name(), Instant.ofEpochMilli(through)), self, false);
        return delete(CUT_OFF);
    }

    static List<Map.Entry<String, Long>> archivedBytes(Sqlite db) throws SQLException, IOException {
        return db.query(
                "SELECT tenant, sum(bytes) FROM entries INDEXED BY by_bytes WHERE bytes > 0 AND tenant IS NOT NULL GROUP BY tenant",
                row -> Map.entry(row.getString(1), row.getLong(2)));
    }

    /** Returns whether a role has lost tasks. */
    private boolean enforceArchiveQuota(HistoryConfig limits, Instant now) throws SQLException, IOException {
        if (limits.archiveQuotaBytes().isEmpty()) {
            return false;
        }
        for (var tenant : archivedBytes(db)) {
            long excess = tenant.getValue() - limits.archiveQuotaBytes().get();
            long through = excess <= 0
                    ? 0
                    : db.number(
                            FREEING, tenant.getKey(), now.minus(KEPT_AT_LEAST).toEpochMilli(), excess);
            if (through > 0) {
                new HistoryWriter(db, self)
                        .put(new HistoryEntry.Cutoff(tenant.getKey(), Instant.ofEpochMilli(through)), self, false);
            }
        }
        return delete(CUT_OFF);
    }

    private boolean delete(String selection, Object... values) throws SQLException {
        if (leads && archived) {
            db.update(
                    "INSERT INTO expired (body) SELECT body FROM entries WHERE seq IN (%s)".formatted(selection),
                    values);
            db.update("DELETE FROM expired WHERE seq <= (SELECT max(seq) FROM expired) - ?", EXPIRED_MAX);
        }
        return db.update("DELETE FROM entries WHERE seq IN (%s)".formatted(selection), values) > 0;
    }
}
