package io.moorage.master.taskhistory;

import io.moorage.api.AgentId;
import io.moorage.api.TaskKey;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The records that this master could not write to its database, usually because its disk is full. Other masters download
 * them from here, so that they outlive this process. Thread-safe.
 */
final class UnwrittenRecords implements RecordStore {
    /** From this number on, further changes wait in the recorder, where other masters do not see them. */
    static final int RECORDS_MAX = 50_000;

    private final HistoryDatabase database;

    /** Not the database's ID, because other masters never return a record to the database that made it. */
    private final long id = new SecureRandom().nextLong(1, Long.MAX_VALUE);

    private final List<HistoryEntry> entries = new ArrayList<>();
    private final Map<Key, HistoryEntry> latest = new HashMap<>();

    /** The position before the first of the entries. */
    private long start;

    /** The furthest position that another master has stored. */
    private long copied;

    UnwrittenRecords(HistoryDatabase database) {
        this.database = database;
    }

    @Override
    public Optional<HistoryEntry> latest(Key key) throws IOException {
        synchronized (this) {
            if (latest.containsKey(key)) {
                return Optional.of(latest.get(key));
            }
        }
        return database.read(db -> new HistoryWriter(db, database.id()).latest(key));
    }

    @Override
    public synchronized void add(Key key, HistoryEntry entry, boolean foreign) {
        entries.add(entry);
        latest.put(key, entry);
    }

    synchronized List<HistoryEntry> all() {
        return List.copyOf(entries);
    }

    /** Forgets the records, once they are in the database. */
    synchronized void clear() {
        start += entries.size();
        entries.clear();
        latest.clear();
    }

    /** Returns the latest launch of a task, on this agent or on any. */
    synchronized Optional<HistoryEntry.Task> find(TaskKey key, Optional<AgentId> agentId) {
        return tasks().filter(task -> task.run().id().equals(key.taskId().value())
                        && task.run().frameworkId().equals(key.frameworkId().value())
                        && agentId.map(agent -> agent.value().equals(task.run().agentId()))
                                .orElse(true))
                .max(Comparator.comparing(task -> task.run().launchedAt()));
    }

    /** Returns a backlog for each task that waits for its upload. */
    synchronized List<TaskHistory.Backlog> backlogs() {
        return tasks().filter(HistoryEntry.Task::awaitsUpload)
                .map(task -> {
                    Instant ended = task.run().end().orElseThrow().at();
                    return new TaskHistory.Backlog(new AgentId(task.run().agentId()), 1, ended, ended);
                })
                .toList();
    }

    private Stream<HistoryEntry.Task> tasks() {
        return latest.values().stream()
                .filter(HistoryEntry.Task.class::isInstance)
                .map(HistoryEntry.Task.class::cast);
    }

    /** Returns the records after a position. The request confirms that the receiver has stored those before it. */
    synchronized HistoryChanges after(HistoryChanges.Position known) {
        long end = start + entries.size();
        long from = known.database() == id ? Math.clamp(known.last(), start, end) : start;
        long last = Math.min(end, from + HistoryChanges.SIZE_MAX);
        copied = Math.max(copied, from);
        notifyAll();
        var changes = entries.subList((int) (from - start), (int) (last - start)).stream()
                .map(entry -> new HistoryChanges.Change(id, entry));
        return new HistoryChanges(id, last, last < end, changes.toList());
    }

    /** Returns whether another master has stored any of the records, which shows that its disk works. */
    synchronized boolean anyCopied() {
        return copied > start;
    }

    /** Waits until another master has stored all records, and returns whether that happened in time. */
    synchronized boolean awaitCopied(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!entries.isEmpty() && copied < start + entries.size()) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return true;
    }
}
