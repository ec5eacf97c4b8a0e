package io.moorage.master.taskhistory;

import io.moorage.api.AgentId;
import io.moorage.api.TaskKey;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The queries of the history on one connection. */
record HistoryReader(Sqlite db) {
    private static final Pattern CURSOR = Pattern.compile("(\\d{1,19})\\.(\\d{1,18})");

    /** Some records, the latest first, and the cursor of the next ones if there are more. */
    record Page<T>(List<T> entries, Optional<String> next) {}

    private record Positioned<T>(T entry, String cursor) {}

    Page<HistoryEntry.Task> tasks(TaskFilter filter, int limit, Optional<String> cursor)
            throws SQLException, IOException {
        var selected = db.query(
                "SELECT id, body FROM owners",
                row -> filter.owners().test(HistoryWriter.owner(row.getBytes(2))) ? row.getLong(1) : 0);
        var owners = selected.contains(0L)
                ? selected.stream()
                        .filter(id -> id > 0)
                        .map(String::valueOf)
                        .collect(Collectors.joining(",", " AND owner IN (", ")"))
                : "";
        // A whole ID names one task, even if it is the start of others.
        if (filter.task().isPresent()
                && db.number(
                                "SELECT 1 FROM entries WHERE subject = ?" + owners + " LIMIT 1",
                                filter.task().get())
                        > 0) {
            var values = new ArrayList<Object>(List.of(filter.task().get()));
            return page(
                    "subject = ? AND " + filter.condition(values) + owners,
                    values,
                    limit,
                    cursor,
                    HistoryDatabase::task);
        }
        var values = new ArrayList<>();
        return page(filter.condition(values) + owners, values, limit, cursor, HistoryDatabase::task);
    }

    Page<HistoryEntry> capacity(Instant since, int limit, Optional<String> cursor) throws SQLException, IOException {
        return page(
                "family IS NULL AND ended >= ?",
                new ArrayList<>(List.of(since.toEpochMilli())),
                limit,
                cursor,
                HistoryDatabase::entry);
    }

    /** Returns the time from which no role has lost a task to the size limit, if one has lost any. */
    Optional<Instant> completeSince() throws SQLException, IOException {
        return Optional.of(db.number("SELECT max(ended) + 1 FROM cutoffs"))
                .filter(millis -> millis > 0)
                .map(Instant::ofEpochMilli);
    }

    /** Returns the latest launch of a task, on this agent or on any. */
    Optional<HistoryEntry.Task> find(TaskKey task, Optional<AgentId> agentId) throws SQLException, IOException {
        return db
                .query(
                        "SELECT body FROM entries WHERE subject = ?1 AND framework = ?2 AND ?3 IN ('', agent) ORDER BY launched DESC LIMIT 1",
                        HistoryDatabase::task,
                        task.taskId().value(),
                        task.frameworkId().value(),
                        agentId.map(AgentId::value).orElse(""))
                .stream()
                .findFirst();
    }

    private <T> Page<T> page(
            String condition, List<Object> values, int limit, Optional<String> cursor, Sqlite.Row<T> reader)
            throws SQLException, IOException {
        var after = "";
        if (cursor.isPresent()) {
            var position = CURSOR.matcher(cursor.get());
            if (!position.matches()) {
                throw new IllegalArgumentException(
                        "Invalid cursor '%.100s'. Use the value of 'next'.".formatted(cursor.get()));
            }
            after = " AND (ended, seq) < (?, ?)";
            values.addAll(List.of(Long.parseLong(position.group(1)), Long.parseLong(position.group(2))));
        }
        values.add(limit + 1);
        // The inner query reads only an index, so that no bodies are sorted.
        var rows = db.query(
                "SELECT ended, seq, body FROM entries WHERE seq IN (SELECT seq FROM entries WHERE %s ORDER BY ended DESC, seq DESC LIMIT ?) ORDER BY +ended DESC, seq DESC"
                        .formatted(condition + after),
                row -> new Positioned<>(reader.read(row), row.getLong(1) + "." + row.getLong(2)),
                values.toArray());
        return new Page<>(
                rows.stream().limit(limit).map(Positioned::entry).toList(),
                rows.size() > limit ? Optional.of(rows.get(limit - 1).cursor()) : Optional.empty());
    }
}
