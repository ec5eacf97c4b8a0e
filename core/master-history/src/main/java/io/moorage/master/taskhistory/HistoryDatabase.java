package io.moorage.master.taskhistory;

import io.moorage.codec.CodecException;
import io.moorage.codec.RecordCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteErrorCode;

/** The history's file, with one connection for writes and one for reads. Both open on first use and after a failure. Thread-safe; blocks. */
final class HistoryDatabase implements AutoCloseable {
    /** The value of {@code ended} for a running task, which sorts it first. */
    static final long RUNNING = Long.MAX_VALUE;

    static final RecordCodec<HistoryEntry> CODEC = RecordCodec.cbor(HistoryEntry.class);

    private static final Logger LOG = LoggerFactory.getLogger(HistoryDatabase.class);
    private static final int FORMAT = 1;

    /**
     * The columns of {@code entries} repeat parts of its body, for the indexes. {@code seq} orders changes for other masters, and
     * {@code origin} is the ID of the database that made the change. A change of capacity has no family and the owner 0. A cutoff
     * has the empty family, the owner 0, and its role as the workload. {@code tenant} is the top-level role of a task that has ended.
     */
    private static final String SCHEMA = """
            CREATE TABLE entries (seq INTEGER PRIMARY KEY AUTOINCREMENT, subject TEXT, framework TEXT, agent TEXT, launched INT,
                version INT, origin INT, ended INT, owner INT, family TEXT, workload TEXT, kind TEXT, failed INT, pending INT,
                tenant TEXT, body BLOB);
            CREATE UNIQUE INDEX by_id ON entries (subject, framework, agent, launched);
            CREATE INDEX by_workload ON entries (family, ended, seq, owner, failed, workload, kind);
            CREATE INDEX by_time ON entries (ended, seq, owner, failed, kind);
            CREATE INDEX uploads ON entries (agent, ended) WHERE pending;
            CREATE INDEX by_tenant ON entries (tenant, ended) WHERE tenant IS NOT NULL;
            CREATE TABLE tenants (name TEXT PRIMARY KEY, tasks INT) WITHOUT ROWID;
            CREATE TRIGGER added AFTER INSERT ON entries WHEN new.tenant IS NOT NULL BEGIN
                INSERT INTO tenants VALUES (new.tenant, 1) ON CONFLICT (name) DO UPDATE SET tasks = tasks + 1; END;
            CREATE TRIGGER deleted AFTER DELETE ON entries WHEN old.tenant IS NOT NULL BEGIN
                UPDATE tenants SET tasks = tasks - 1 WHERE name = old.tenant; END;
            CREATE VIEW cutoffs AS SELECT seq, workload AS tenant, ended FROM entries INDEXED BY by_workload WHERE family = '' AND owner = 0;
            CREATE TABLE owners (id INTEGER PRIMARY KEY, body BLOB UNIQUE);
            CREATE TABLE peers (address TEXT PRIMARY KEY, id INT, seq INT);
            CREATE TABLE expired (seq INTEGER PRIMARY KEY, body BLOB);
            CREATE TABLE self (id INT);
            INSERT INTO self VALUES (random() & 0x7fffffffffffffff | 1);
            """;

    /** The size of a task's files in the archive. Stored databases can lack the column. */
    private static final String ARCHIVED_BYTES = """
            ALTER TABLE entries ADD COLUMN bytes INT DEFAULT 0;
            CREATE INDEX by_bytes ON entries (tenant, ended, bytes) WHERE bytes > 0;
            """;

    private final Path file;
    private final Session writer = new Session();
    private final Session reader = new Session();
    private volatile boolean closed;
    private volatile long id;

    /** Statements on one connection. */
    interface Work<T> {
        T run(Sqlite db) throws SQLException, IOException;
    }

    HistoryDatabase(Path directory) {
        file = directory.resolve("history.db");
    }

    /** Runs the work in one transaction. */
    <T> T write(Work<T> work) throws IOException {
        return writer.run(db -> {
            db.transaction(true);
            var result = work.run(db);
            db.transaction(false);
            return result;
        });
    }

    <T> T read(Work<T> work) throws IOException {
        return reader.run(work);
    }

    boolean exists() {
        return Files.exists(file);
    }

    /** Returns the random ID of this file, for work that runs on it. */
    long id() {
        return id;
    }

    static HistoryEntry entry(ResultSet row) throws SQLException, IOException {
        try {
            return CODEC.decode(row.getBytes("body"));
        } catch (CodecException e) {
            throw new IOException("a record is damaged: " + e.getMessage(), e);
        }
    }

    static HistoryEntry.Task task(ResultSet row) throws SQLException, IOException {
        return (HistoryEntry.Task) entry(row);
    }

    private synchronized void prepare(Sqlite db) throws SQLException, IOException {
        long format = db.number("PRAGMA user_version");
        if (format == 0) {
            db.script("BEGIN; %s PRAGMA user_version = %d; COMMIT;".formatted(SCHEMA, FORMAT));
        } else if (format > FORMAT) {
            throw new IOException("'%s' has format %d, which needs a later release".formatted(file, format));
        }
        if (db.number("SELECT count(*) FROM pragma_table_info('entries') WHERE name = 'bytes'") == 0) {
            db.script("BEGIN; %s COMMIT;".formatted(ARCHIVED_BYTES));
        }
        id = db.number("SELECT id FROM self");
    }

    /** Other masters refill the new file. */
    private synchronized void setAside(long damagedId) throws IOException {
        if (id == damagedId && Files.exists(file)) {
            var aside = file.resolveSibling("damaged.db");
            LOG.warn("The task history is damaged. Moving it to '{}' and starting a new one.", aside);
            Files.move(file, aside, StandardCopyOption.REPLACE_EXISTING);
            Files.deleteIfExists(file.resolveSibling("history.db-wal"));
            Files.deleteIfExists(file.resolveSibling("history.db-shm"));
            id = 0;
        }
    }

    @Override
    public void close() {
        closed = true;
        writer.disconnect();
        reader.disconnect();
    }

    private final class Session {
        private final Lock lock = new ReentrantLock(true);
        private @Nullable Sqlite db;
        private long openedId;

        <T> T run(Work<T> work) throws IOException {
            lock.lock();
            try {
                return work.run(connect());
            } catch (SQLException e) {
                disconnect();
                if (e.getErrorCode() == SQLiteErrorCode.SQLITE_CORRUPT.code
                        || e.getErrorCode() == SQLiteErrorCode.SQLITE_NOTADB.code) {
                    setAside(openedId);
                }
                throw new IOException(e.getMessage(), e);
            } catch (IOException | RuntimeException e) {
                disconnect();
                throw e;
            } finally {
                lock.unlock();
            }
        }

        private Sqlite connect() throws SQLException, IOException {
            if (closed) {
                throw new IOException("the master is stopping");
            }
            if (db == null || openedId != id) {
                disconnect();
                openedId = id;
                var opened = new Sqlite(file);
                db = opened;
                prepare(opened);
                openedId = id;
                return opened;
            }
            return db;
        }

        void disconnect() {
            lock.lock();
            try {
                if (db != null) {
                    db.close();
                }
            } catch (SQLException e) {
                LOG.debug("Cannot close the task history.", e);
            } finally {
                db = null;
                lock.unlock();
            }
        }
    }
}
