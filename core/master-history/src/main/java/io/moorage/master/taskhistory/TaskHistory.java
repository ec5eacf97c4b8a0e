package io.moorage.master.taskhistory;

import io.moorage.api.AgentId;
import io.moorage.api.TaskKey;
import io.moorage.master.peers.Peers;
import io.moorage.master.server.Feature;
import io.moorage.protocol.api.HistoryApi;
import io.moorage.protocol.api.PeerApi;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A master's history of tasks and capacity. Its failures never stop the master or delay a task. Thread-safe; most methods block. */
public final class TaskHistory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TaskHistory.class);
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(500);
    private static final Duration PRUNE_INTERVAL = Duration.ofSeconds(10);
    private static final Duration COPY_TIMEOUT = Duration.ofSeconds(10);

    private final Supplier<HistoryConfig> config;
    private final BooleanSupplier archived;
    private final InstantSource clock;
    private final HistoryDatabase database;
    private final HistoryRecorder recorder;
    private final UnwrittenRecords unwritten;
    private final List<PeriodicWork> workers = new ArrayList<>();
    private final AtomicBoolean checkedRunning = new AtomicBoolean();
    private final Object writing = new Object();
    private long revision;
    private boolean handedOver;
    private volatile BooleanSupplier hasPeers = () -> false;
    private volatile BooleanSupplier keepAll = () -> false;

    /** The tasks of one agent that wait for their upload, and when the first and the last of them ended. */
    public record Backlog(AgentId agentId, long tasks, Instant oldest, Instant newest) {}

    /** Opens nothing yet. With {@code archived}, tasks that end are queued for their upload. */
    public TaskHistory(Path directory, Supplier<HistoryConfig> config, BooleanSupplier archived, InstantSource clock) {
        this.config = config;
        this.archived = archived;
        this.clock = clock;
        database = new HistoryDatabase(directory);
        unwritten = new UnwrittenRecords(database);
        recorder = new HistoryRecorder(clock, () -> config.get().ageMax().isPositive());
    }

    public HistoryRecorder recorder() {
        return recorder;
    }

    /**
     * Starts the threads, which do not write while {@code postponed}, and returns the routes for other masters.
     *
     * @param handOver passes the leadership to another master; may block
     */
    public Feature start(Vertx vertx, Peers peers, BooleanSupplier postponed, Runnable handOver) {
        hasPeers = () -> !peers.others().isEmpty();
        var sources = Stream.of(
                new HistoryExchange.Source(
                        PeerApi.GET_PEER_HISTORY,
                        "",
                        (known, receiver) ->
                                database.read(db -> HistoryChanges.read(db, database.id(), known, receiver))),
                new HistoryExchange.Source(
                        PeerApi.GET_PEER_UNWRITTEN_HISTORY, "/unwritten", (known, receiver) -> unwritten.after(known)));
        var exchanges = sources.map(
                        source -> new HistoryExchange(vertx, peers, database, source, () -> checkedRunning.set(false)))
                .toList();
        workers.add(new PeriodicWork("write the task history", WRITE_INTERVAL, () -> {
            if (!postponed.getAsBoolean()) {
                flushOr(handOver);
                endMissing();
            }
        }));
        exchanges.forEach(
                exchange -> workers.add(new PeriodicWork("copy the task history", WRITE_INTERVAL, exchange::download)));
        workers.add(new PeriodicWork("delete old tasks from the history", PRUNE_INTERVAL, this::prune));
        return routes -> exchanges.forEach(exchange -> exchange.mount(routes));
    }

    UnwrittenRecords unwritten() {
        return unwritten;
    }

    /** Returns why the history is not being kept, if it is not. */
    public Optional<String> problem() {
        return workers.stream().flatMap(worker -> worker.problem().stream()).findFirst();
    }

    /** Returns the latest launch of a task, on this agent or on any. */
    public Optional<HistoryEntry.Task> find(TaskKey task, Optional<AgentId> agentId) throws IOException {
        flushIfPossible();
        var recent = unwritten.find(task, agentId);
        return recent.isPresent() ? recent : database.read(db -> new HistoryReader(db).find(task, agentId));
    }

    /** Returns the running tasks that a filter selects, and then those that ended last. */
    public List<HistoryApi.TaskRun> latest(TaskFilter filter, int limit) throws IOException {
        return read(db -> new HistoryReader(db).tasks(filter, limit, Optional.empty())).entries().stream()
                .map(HistoryEntry.Task::run)
                .toList();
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

    /** An agent can have several backlogs while the disk is full. */
    public List<Backlog> backlogs() throws IOException {
        flushIfPossible(recorder::drainSettled);
        var backlogs = new ArrayList<>(unwritten.backlogs());
        backlogs.addAll(database.read(db -> db.query(
                "SELECT agent, count(*), min(ended), max(ended) FROM entries WHERE pending GROUP BY agent",
                row -> new Backlog(
                        new AgentId(row.getString(1)),
                        row.getLong(2),
                        Instant.ofEpochMilli(row.getLong(3)),
                        Instant.ofEpochMilli(row.getLong(4))))));
        return backlogs;
    }

    /** Returns the oldest tasks of an agent that wait for their upload. */
    public List<HistoryEntry.Task> awaitingUpload(AgentId agentId, int limit) throws IOException {
        return database.read(db -> db.query(
                "SELECT body FROM entries WHERE pending AND agent = ? ORDER BY ended LIMIT ?",
                HistoryDatabase::task,
                agentId.value(),
                limit));
    }

    /** Returns the next tasks that were launched before a time, by their places in the history. */
    public List<Map.Entry<Long, HistoryEntry.Task>> launchedBefore(Instant time, long afterPlace, int limit)
            throws IOException {
        return read(db -> db.query(
                "SELECT seq, body FROM entries WHERE seq > ? AND family IS NOT NULL AND launched < ? ORDER BY seq LIMIT ?",
                row -> Map.entry(row.getLong(1), HistoryDatabase.task(row)),
                afterPlace,
                time.toEpochMilli(),
                limit));
    }

    /** Passes all records to the sink. Returns an error message if some cannot be read. */
    public Optional<String> export(HistoryExport.Sink sink) throws IOException {
        flushIfPossible();
        return HistoryExport.write(database, sink);
    }

    /** Suspends deletion from the history and the archive while the condition holds. */
    public void keepAllWhile(BooleanSupplier condition) {
        keepAll = condition;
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

    public void uploaded(Map<HistoryEntry.Task, UploadResult> results) throws IOException {
        database.write(db -> {
            var writer = new HistoryWriter(db, database.id());
            for (var result : results.entrySet()) {
                writer.uploaded(result.getKey(), result.getValue());
            }
            return results;
        });
    }

    /** Returns the size of the finished tasks' files in the archive, by top-level role. */
    public List<Map.Entry<String, Long>> archivedBytes() throws IOException {
        return database.read(HistoryPruner::archivedBytes);
    }

    public HistoryConfig config() {
        return config.get();
    }

    /** Returns the tasks that left the history first and may still have files in the archive, by their places in that queue. */
    public List<Map.Entry<Long, HistoryEntry.Task>> expired(int limit) throws IOException {
        if (keepAll.getAsBoolean()) {
            return List.of();
        }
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
        flushIfPossible();
        return database.read(query);
    }

    private void flushIfPossible() {
        flushIfPossible(recorder::drain);
    }

    private void flushIfPossible(Supplier<HistoryRecorder.Batch> changes) {
        try {
            flush(changes);
        } catch (IOException e) {
            LOG.debug("Reading the task history without its latest records.", e);
        }
    }

    /**
     * A leader that cannot write can neither list nor archive new tasks. It hands over once another master has stored its
     * records, and only once until a write succeeds, so that masters with full disks do not take turns.
     */
    void flushOr(Runnable handOver) throws IOException {
        try {
            flush(recorder::drainSettled);
            handedOver = false;
        } catch (IOException e) {
            if (!handedOver && recorder.leads() && unwritten.anyCopied()) {
                handedOver = true;
                LOG.warn(
                        "This leader cannot write the task history. Another master has its records, so it hands over.");
                handOver.run();
            }
            throw e;
        }
    }

    void flush() throws IOException {
        flush(recorder::drain);
    }

    private void flush(Supplier<HistoryRecorder.Batch> changes) throws IOException {
        synchronized (writing) {
            var batch = changes.get();
            var earlier = unwritten.all();
            if (batch.tasks().isEmpty() && batch.capacity().isEmpty() && earlier.isEmpty()) {
                return;
            }
            if (batch.dropped() > 0) {
                checkedRunning.set(false);
            }
            // The step leaves room for the revision that marks an upload.
            revision = Math.max(revision + 2, clock.millis());
            try {
                database.write(db -> record(db, earlier, batch));
            } catch (IOException e) {
                recorder.restore(earlier.size() < UnwrittenRecords.RECORDS_MAX ? keepInMemory(batch) : batch);
                throw e;
            }
            unwritten.clear();
            if (batch.dropped() > 0) {
                LOG.warn(
                        "The task history lacks {} changes, because they could not be written in time.",
                        batch.dropped());
            }
        }
    }

    private HistoryRecorder.Batch record(Sqlite db, List<HistoryEntry> earlier, HistoryRecorder.Batch batch)
            throws SQLException, IOException {
        var writer = new HistoryWriter(db, database.id());
        for (var entry : earlier) {
            writer.put(entry, database.id(), true);
        }
        writer.record(batch, revision, archived.getAsBoolean());
        return batch;
    }

    /** Returns what is left. Inherited tasks and changes of capacity need earlier records, which may be unreadable. */
    private HistoryRecorder.Batch keepInMemory(HistoryRecorder.Batch batch) {
        var inherited = batch.tasks().stream()
                .collect(Collectors.partitioningBy(task -> task.launch().inherited()));
        var own = new HistoryRecorder.Batch(inherited.getOrDefault(false, List.of()), List.of(), 0);
        var rest =
                new HistoryRecorder.Batch(inherited.getOrDefault(true, List.of()), batch.capacity(), batch.dropped());
        try {
            unwritten.record(own, revision, archived.getAsBoolean());
            unwritten.record(rest, revision, archived.getAsBoolean());
            return new HistoryRecorder.Batch(List.of(), List.of(), batch.dropped());
        } catch (SQLException | IOException e) {
            LOG.debug("Cannot read the task history.", e);
            return rest;
        }
    }

    /** Runs once per leadership, and again after records of another master have arrived. */
    void endMissing() throws IOException {
        if (!recorder.knowsAllTasks()) {
            checkedRunning.set(false);
        } else if (checkedRunning.compareAndSet(false, true) && database.exists()) {
            synchronized (writing) {
                try {
                    database.write(db -> {
                        new HistoryWriter(db, database.id())
                                .endMissing(recorder::isMissing, clock.instant(), archived.getAsBoolean());
                        return db;
                    });
                } catch (IOException e) {
                    checkedRunning.set(false);
                    throw e;
                }
            }
        }
    }

    void prune() throws IOException {
        boolean more = database.exists() && !keepAll.getAsBoolean();
        while (more) {
            more = database.write(db -> new HistoryPruner(db, database.id(), recorder.leads(), archived.getAsBoolean())
                    .prune(config.get(), clock.instant()));
        }
    }

    @Override
    public void close() {
        workers.forEach(PeriodicWork::close);
        try {
            flush();
        } catch (IOException e) {
            if (hasPeers.getAsBoolean() && awaitCopies()) {
                LOG.info("Another master has stored the last tasks, which this one cannot write to its history.");
            } else {
                LOG.warn("Cannot write the last tasks to the history.", e);
            }
        }
        database.close();
    }

    private boolean awaitCopies() {
        try {
            return unwritten.awaitCopied(COPY_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
