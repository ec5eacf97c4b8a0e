package io.moorage.master.taskhistory;

import io.moorage.codec.CodecException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The history as batches of records, for backups. A batch is a fixed range of sequence numbers, so it stays the same until one of
 * its records is deleted. A record that changes during an export moves to the end, so none is missed and no snapshot is needed.
 */
public final class HistoryExport {
    static final int BATCH_RECORDS = 1_024;

    private HistoryExport() {}

    /** The receiver of batches. */
    public interface Sink {
        void accept(long number, byte[] batch) throws IOException;
    }

    private record Row(long sequence, ByteBuffer body) {}

    /** Returns an error message if the history cannot be read to its end. Failures of the sink are thrown. */
    static Optional<String> write(HistoryDatabase database, Sink sink) throws IOException {
        long last = 0;
        while (database.exists()) {
            long after = last;
            List<Row> rows;
            try {
                rows = database.read(db -> db.query(
                        """
        SELECT seq, body FROM entries WHERE seq > ?1
        AND seq < ((SELECT min(seq) FROM entries WHERE seq > ?1) / ?2 + 1) * ?2 ORDER BY seq""", row -> new Row(row.getLong(1), ByteBuffer.wrap(row.getBytes(2))), after, BATCH_RECORDS));
            } catch (IOException e) {
                return Optional.of("The backup lacks a part of the task history: " + e.getMessage());
            }
            if (rows.isEmpty()) {
                break;
            }
            last = rows.getLast().sequence();
            // Checked before the slow upload, during which a busy cluster always adds records.
            boolean complete = database.read(db -> db.number("SELECT max(seq) FROM entries")) <= last;
            var batch = ByteBuffer.allocate(rows.stream()
                    .mapToInt(row -> Integer.BYTES + row.body().remaining())
                    .sum());
            rows.forEach(row -> batch.putInt(row.body().remaining()).put(row.body()));
            sink.accept(last, batch.array());
            if (complete) {
                break;
            }
        }
        return Optional.empty();
    }

    /** Reads a batch, in which each record follows its length. It omits records that were damaged before the export. */
    public static List<HistoryEntry> decode(byte[] batch, Runnable onDamagedRecord) {
        var entries = new ArrayList<HistoryEntry>();
        for (var in = ByteBuffer.wrap(batch); in.hasRemaining(); ) {
            var body = new byte[in.getInt()];
            in.get(body);
            try {
                entries.add(HistoryDatabase.CODEC.decode(body));
            } catch (CodecException damaged) {
                onDamagedRecord.run();
            }
        }
        return entries;
    }
}
