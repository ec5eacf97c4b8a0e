package io.moorage.master.taskhistory;

import io.moorage.api.AgentId;
import io.moorage.api.TaskKey;
import io.moorage.master.peers.Peers;
import io.moorage.master.server.Feature;
import io.moorage.protocol.api.HistoryApi;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A master's history of tasks and capacity. Its failures never stop the master or delay a task. Thread-safe; most methods block. */
public final class TaskHistory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TaskHistory.class);
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(500);
    private static final Duration PRUNE_INTERVAL = Duration.ofSeconds(10);

    private final HistoryConfig config;
    private final boolean archived;
    private final InstantSource clock;
    private final HistoryDatabase database;
    private final HistoryRecorder recorder;
    private final List<PeriodicWork> workers = new ArrayList<>();
    private final AtomicBoolean checkedRunning = new AtomicBoolean();
    private final Object writing = new Object();
    private long revision;

    /** The tasks of one agent that wait for their upload, and when the first and the last of them ended. */
    public record Backlog(AgentId agentId, long tasks, Instant oldest, Instant newest) {}

    /** Opens nothing yet. With {@code archived}, tasks that end are queued for their upload. */
    public TaskHistory(Path directory, HistoryConfig config, boolean archived, InstantSource clock) {
        this.config = config;
        this.archived = archived;
        this.clock = clock;
        database = new HistoryDatabase(directory);
        recorder = new HistoryRecorder(clock, config.ageMax().isPositive());
    }

    public HistoryRecorder recorder() {
        return recorder;
    }

    /** Starts the threads, which do not write while {@code postponed}, and returns the route for other masters. */
    public Feature start(Vertx vertx, Peers peers, BooleanSupplier postponed) {
        var exchange = new HistoryExchange(vertx, peers, database, () -> checkedRunning.set(false));
        workers.add(new PeriodicWork("write the task history", WRITE_INTERVAL, () -> {
            if (!postponed.getAsBoolean()) {
                flush();
                endMissing();
            }
        }));
        workers.add(new PeriodicWork("copy the task history", WRITE_INTERVAL, exchange::download));
        workers.add(new PeriodicWork("delete old tasks from the history", PRUNE_INTERVAL, this::prune));
        return exchange;
    }

    /** Returns why the history is not being kept, if it is not. */
    public Optional<String> problem() {
        return workers.stream().flatMap(worker -> worker.problem().stream()).findFirst();
    }

    /** Returns the latest launch of a task, on this agent or on any. */
    public Optional<HistoryEntry.Task> find(TaskKey task, Optional<AgentId> agentId) throws IOException {
        return read(db -> new HistoryReader(db).find(task, agentId));
    }

    /** Returns whether the task's ID was launched again on the same agent. */
    public boolean relaunched(HistoryApi.TaskRun run) throws IOException {
        return database.read(db -> db.number(
                        "SELECT 1 FROM entries WHERE subject = ? AND framework = ? AND agent = ? AND launched > ? LIMIT 1",
                        run.id(),
                        run.frameworkId(),
                        run.agentId(),
                        run.launchedAt().toEpochMilli())
                > 0);
    }

    public List<Backlog> backlogs() throws IOException {
        return read(db -> db.query(
                "SELECT agent, count(*), min(ended), max(ended) FROM entries WHERE pending GROUP BY agent",
                row -> new Backlog(
                        new AgentId(row.getString(1)),
                        row.getLong(2),
                        Instant.ofEpochMilli(row.getLong(3)),
                        Instant.ofEpochMilli(row.getLong(4)))));
    }

    /** Returns the oldest tasks of an agent that wait for their upload. */
    public List<HistoryEntry.Task> awaitingUpload(AgentId agentId, int limit) throws IOException {
        return database.read(db -> db.query(
                "SELECT body FROM entries WHERE pending AND agent = ? ORDER BY ended LIMIT ?",
                HistoryDatabase::task,
                agentId.value(),
                limit));
    }

    /** Stores records that were made elsewhere. */
    public void add(List<? extends HistoryEntry> entries) throws IOException {
        database.write(db -> {
            var writer = new HistoryWriter(db, database.id());
            for (var entry : entries) {
                writer.put(entry, database.id(), true);
            }
            return entries;
        });
    }

    public void uploaded(Map<HistoryEntry.Task, UploadState> results) throws IOException {
        database.write(db -> {
            var writer = new HistoryWriter(db, database.id());
            for (var result : results.entrySet()) {
                writer.uploaded(result.getKey(), result.getValue());
            }
            return results;
        });
    }

    /** Returns the tasks that left the history first and may still have files in the archive, by their places in that queue. */
    public List<Map.Entry<Long, HistoryEntry.Task>> expired(int limit) throws IOException {
        return database.read(db -> db.query(
                "SELECT seq, body FROM expired ORDER BY seq LIMIT ?",
                row -> Map.entry(row.getLong(1), HistoryDatabase.task(row)),
                limit));
    }

    /** Removes the tasks up to this place from the queue of {@link #expired}. */
    public void deleted(long place) throws IOException {
        database.write(db -> db.update("DELETE FROM expired WHERE seq <= ?", place));
    }

    /** Runs a query that sees everything that this master has recorded, unless its disk is full. */
    <T> T read(HistoryDatabase.Work<T> query) throws IOException {
        try {
            flush();
        } catch (IOException e) {
            LOG.debug("Reading the task history without its latest records.", e);
        }
        return database.read(query);
    }

    void flush() throws IOException {
        synchronized (writing) {
            var batch = recorder.drain();
            if (batch.tasks().isEmpty() && batch.capacity().isEmpty()) {
                return;
            }
            // The step leaves room for the revision that marks an upload.
            revision = Math.max(revision + 2, clock.millis());
            try {
                database.write(db -> record(db, batch));
            } catch (IOException e) {
                recorder.restore(batch);
                throw e;
            }
            if (batch.dropped() > 0) {
                checkedRunning.set(false);
                LOG.warn(
                        "The task history lacks {} changes, because they could not be written in time.",
                        batch.dropped());
            }
        }
    }

    private HistoryRecorder.Batch record(Sqlite db, HistoryRecorder.Batch batch) throws SQLException, IOException {
        new HistoryWriter(db, database.id()).record(batch, revision, archived);
        return batch;
    }

    /** Runs once per leadership, and again after records of another master have arrived. */
    void endMissing() throws IOException {
        if (!recorder.knowsAllTasks()) {
            checkedRunning.set(false);
        } else if (checkedRunning.compareAndSet(false, true) && database.exists()) {
            synchronized (writing) {
                database.write(db -> {
                    new HistoryWriter(db, database.id()).endMissing(recorder::isMissing, clock.instant(), archived);
                    return db;
                });
            }
        }
    }

    void prune() throws IOException {
        boolean more = database.exists();
        while (more) {
            more = database.write(db ->
                    new HistoryPruner(db, database.id(), recorder.leads(), archived).prune(config, clock.instant()));
        }
    }

    @Override
    public void close() {
        workers.forEach(PeriodicWork::close);
        try {
            flush();
        } catch (IOException e) {
            LOG.warn("Cannot write the last tasks to the history.", e);
        }
        database.close();
    }
}
