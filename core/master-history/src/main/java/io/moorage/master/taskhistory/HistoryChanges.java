package io.moorage.master.taskhistory;

import io.moorage.codec.RecordCodec;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/**
 * The records that one master's database has gained, for another master.
 *
 * @param database the ID of the sender's database
 * @param last the position from which to continue
 * @param more whether there are further records
 */
record HistoryChanges(long database, long last, boolean more, List<Change> changes) {
    static final RecordCodec<HistoryChanges> CODEC = RecordCodec.cbor(HistoryChanges.class);
    static final int SIZE_MAX = 1_000;

    /** A record, and the ID of the database in which it was made. */
    record Change(long origin, HistoryEntry entry) {}

    /** What a receiver has of a sender: the records up to {@code last} of the database with that ID. */
    record Position(long database, long last) {
        static Position of(Sqlite db, String sender) throws SQLException, IOException {
            return db
                    .query(
                            "SELECT id, seq FROM peers WHERE address = ?",
                            row -> new Position(row.getLong(1), row.getLong(2)),
                            sender)
                    .stream()
                    .findFirst()
                    .orElse(new Position(0, 0));
        }
    }

    /** Reads the changes after a position, without those that the receiver made. */
    static HistoryChanges read(Sqlite db, long self, Position known, long receiver) throws SQLException, IOException {
        long from = known.database() == self ? known.last() : 0;
        long last = db.number(
                "SELECT coalesce(max(seq), ?1) FROM (SELECT seq FROM entries WHERE seq > ?1 ORDER BY seq LIMIT ?2)",
                from,
                SIZE_MAX);
        var changes = db.query(
                "SELECT origin, body FROM entries WHERE seq > ? AND seq <= ? AND origin != ?",
                row -> new Change(row.getLong(1), HistoryDatabase.entry(row)),
                from,
                last,
                receiver);
        return new HistoryChanges(self, last, last - from >= SIZE_MAX, changes);
    }

    /** Stores the changes, and returns whether a running task was among them. */
    boolean store(Sqlite db, long self, String sender) throws SQLException, IOException {
        var writer = new HistoryWriter(db, self);
        for (var change : changes) {
            writer.put(change.entry(), change.origin(), true);
        }
        db.update("INSERT OR REPLACE INTO peers VALUES (?, ?, ?)", sender, database, last);
        return changes.stream()
                .anyMatch(change -> change.entry() instanceof HistoryEntry.Task task
                        && task.run().end().isEmpty());
    }
}
