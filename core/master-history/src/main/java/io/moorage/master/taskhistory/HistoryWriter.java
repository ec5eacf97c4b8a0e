package io.moorage.master.taskhistory;

import static io.moorage.master.taskhistory.HistoryDatabase.CODEC;
import static io.moorage.master.taskhistory.HistoryDatabase.RUNNING;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.codec.CodecException;
import io.moorage.codec.RecordCodec;
import io.moorage.master.usage.UsageKey;
import io.moorage.master.usage.UsageOwner;
import io.moorage.protocol.api.HistoryApi.TaskEnd;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiPredicate;

/** The changes to the history within one transaction. Storing the same records in any order gives the same result. */
final class HistoryWriter implements RecordStore {
    private static final RecordCodec<UsageOwner> OWNERS = RecordCodec.cbor(UsageOwner.class);
    private static final String SAME_TASK = "subject = ?1 AND framework = ?2 AND agent = ?3";

    /** An agent cannot run a task ID twice at once, so a later launch outdates a record that never ended. */
    private static final String INSERT = """
            INSERT OR REPLACE INTO entries (subject, framework, agent, launched, version, origin, ended, owner, family, workload, kind, failed, pending, tenant, body, bytes)
            SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, ?14, ?15, ?16 WHERE NOT EXISTS (SELECT 1 FROM entries WHERE %s
                AND launched >= ?4 AND CASE WHEN launched = ?4 THEN version >= ?5 ELSE ?7 = %d END)
            """.formatted(SAME_TASK, RUNNING);

    private static final String DELETE_OUTDATED =
            "DELETE FROM entries INDEXED BY by_id WHERE %s AND launched < ?4 AND ended = %d"
                    .formatted(SAME_TASK, RUNNING);

    private final Sqlite db;
    private final long self;
    private final Map<UsageOwner, Long> owners = new HashMap<>();

    HistoryWriter(Sqlite db, long self) {
        this.db = db;
        this.self = self;
    }

    @Override
    public void add(Key key, HistoryEntry entry, boolean foreign) throws SQLException, IOException {
        put(entry, self, foreign);
    }

    /** Stores a record unless a later version is there. {@code foreign} says that another master may have recorded the same task. */
    void put(HistoryEntry entry, long origin, boolean foreign) throws SQLException, IOException {
        var body = CODEC.encode(entry);
        switch (entry) {
            case HistoryEntry.Task task -> {
                var run = task.run();
                long launched = run.launchedAt().toEpochMilli();
                var workload = TaskFilter.withoutSlash(run.workload().id());
                db.update(
                        INSERT,
                        run.id(),
                        run.frameworkId(),
                        run.agentId(),
                        launched,
                        task.version(),
                        origin,
                        run.end().map(end -> end.at().toEpochMilli()).orElse(RUNNING),
                        owner(task.owner()),
                        UsageKey.workflowOf(workload),
                        workload,
                        run.workload().kind(),
                        run.failed(),
                        task.awaitsUpload(),
                        run.end().isPresent() ? run.role().split("/", 2)[0] : null,
                        body,
                        task.archivedBytes().orElse(0L));
                if (foreign) {
                    db.update(DELETE_OUTDATED, run.id(), run.frameworkId(), run.agentId(), launched);
                }
            }
            case HistoryEntry.Capacity capacity -> {
                var change = capacity.change();
                long at = change.at().toEpochMilli();
                db.update(
                        INSERT,
                        Key.of(change).subject(),
                        "",
                        "",
                        at,
                        0,
                        origin,
                        at,
                        0,
                        null,
                        "",
                        "",
                        change.amounts().isEmpty(),
                        false,
                        null,
                        body,
                        0);
            }
            case HistoryEntry.Cutoff cutoff -> {
                var role = cutoff.role();
                long at = cutoff.through().toEpochMilli();
                db.update(
                        INSERT,
                        "cutoff/" + role,
                        "",
                        "",
                        0,
                        at,
                        origin,
                        at,
                        0,
                        "",
                        role,
                        "",
                        false,
                        false,
                        null,
                        body,
                        0);
            }
        }
    }

    /** Has no effect if the record has changed since it was read, so that it is uploaded again. */
    void uploaded(HistoryEntry.Task task, UploadResult result) throws SQLException, IOException {
        put(task.with(result), self, false);
    }

    /** Records as lost the tasks that ended while no leader was recording. */
    void endMissing(BiPredicate<TaskKey, AgentId> missing, Instant now, boolean archived)
            throws SQLException, IOException {
        var end = new TaskEnd(
                now,
                "lost",
                TaskState.TASK_UNKNOWN.name(),
                Optional.empty(),
                Optional.empty(),
                "The task ended while no master was recording.");
        var rows = db.query(
                "SELECT seq, framework, subject, agent FROM entries WHERE ended = ?",
                row -> missing.test(
                                new TaskKey(new FrameworkId(row.getString(2)), new TaskId(row.getString(3))),
                                new AgentId(row.getString(4)))
                        ? OptionalLong.of(row.getLong(1))
                        : OptionalLong.empty(),
                RUNNING);
        for (long seq : rows.stream().flatMapToLong(OptionalLong::stream).toArray()) {
            for (var task : db.query("SELECT body FROM entries WHERE seq = ?", HistoryDatabase::task, seq)) {
                put(
                        task.with(task.run()
                                .withEnd(end)
                                .withArchive(
                                        Optional.of(UploadState.PENDING.text()).filter(any -> archived))),
                        self,
                        false);
            }
        }
    }

    @Override
    public Optional<HistoryEntry> latest(Key key) throws SQLException, IOException {
        return db
                .query(
                        "SELECT body FROM entries WHERE %s ORDER BY launched DESC LIMIT 1".formatted(SAME_TASK),
                        HistoryDatabase::entry,
                        key.subject(),
                        key.framework(),
                        key.agent())
                .stream()
                .findFirst();
    }

    private long owner(UsageOwner owner) throws SQLException, IOException {
        var id = owners.get(owner);
        if (id == null) {
            var body = OWNERS.encode(owner);
            db.update("INSERT OR IGNORE INTO owners (body) VALUES (?)", (Object) body);
            id = db.number("SELECT id FROM owners WHERE body = ?", (Object) body);
            owners.put(owner, id);
        }
        return id;
    }

    static UsageOwner owner(byte[] body) throws IOException {
        try {
            return OWNERS.decode(body);
        } catch (CodecException e) {
            throw new IOException("a record is damaged: " + e.getMessage(), e);
        }
    }
}
