package io.moorage.master.taskhistory;

import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteJDBCLoader;

/** A connection to an SQLite file, which keeps its prepared statements. Not thread-safe. */
final class Sqlite implements AutoCloseable {
    private static final String LIBRARY_DIRECTORY = "org.sqlite.tmpdir";
    private static final int STATEMENTS_MAX = 64;

    private final Connection connection;
    private final Map<String, PreparedStatement> statements = new HashMap<>();

    /** Reads the current row. */
    interface Row<T> {
        T read(ResultSet row) throws SQLException, IOException;
    }

    Sqlite(Path file) throws SQLException, IOException {
        var directory = Files.createDirectories(file.resolveSibling(""));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        loadLibrary(directory.resolve("library"));
        var config = new SQLiteConfig();
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        // Commits survive a crash of the process, and do not compete with the registry for the disk.
        config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
        // In KiB, and used only as needed. Task IDs are random, so each insert visits another page of their index.
        config.setCacheSize(-16 * 1024);
        config.setTempStore(SQLiteConfig.TempStore.MEMORY);
        // Otherwise a row that is replaced does not fire the trigger for deletions.
        config.enableRecursiveTriggers(true);
        config.setGetGeneratedKeys(false);
        connection = config.createConnection("jdbc:sqlite:" + file.toUri());
    }

    /** The driver would unpack its native library to /tmp, which may forbid execution, and leave it there after a crash. */
    private static synchronized void loadLibrary(Path directory) throws IOException {
        if (System.getProperty(LIBRARY_DIRECTORY) != null) {
            return;
        }
        System.setProperty(LIBRARY_DIRECTORY, Files.createDirectories(directory).toString());
        try {
            SQLiteJDBCLoader.initialize();
        } catch (Exception e) {
            System.clearProperty(LIBRARY_DIRECTORY);
            throw new IOException("cannot load SQLite from '%s': %s".formatted(directory, e.getMessage()), e);
        } finally {
            DiskFiles.deleteTree(directory);
        }
    }

    /** Returns the number of changed rows. */
    int update(String sql, @Nullable Object... values) throws SQLException {
        return prepared(sql, values).executeUpdate();
    }

    <T> List<T> query(String sql, Row<T> reader, @Nullable Object... values) throws SQLException, IOException {
        var result = new ArrayList<T>();
        try (var rows = prepared(sql, values).executeQuery()) {
            while (rows.next()) {
                result.add(reader.read(rows));
            }
        }
        return result;
    }

    long number(String sql, Object... values) throws SQLException, IOException {
        return query(sql, row -> row.getLong(1), values).stream().findFirst().orElse(0L);
    }

    void script(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.executeUpdate(sql);
        }
    }

    /** Starts a transaction, or commits it. */
    void transaction(boolean open) throws SQLException {
        connection.setAutoCommit(!open);
    }

    private PreparedStatement prepared(String sql, @Nullable Object... values) throws SQLException {
        var statement = statements.get(sql);
        if (statement == null) {
            if (statements.size() == STATEMENTS_MAX) {
                for (var old : statements.values()) {
                    old.close();
                }
                statements.clear();
            }
            statement = connection.prepareStatement(sql);
            statements.put(sql, statement);
        }
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }

    /** Rolls back an open transaction. */
    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
