package io.moorage.master.history;

import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What is remembered of one framework. The loop writes, anyone reads. */
public final class FrameworkPast {
    /** Of one that this leader has heard nothing of. */
    static final FrameworkPast NONE = new FrameworkPast();

    private final Tally tally = new Tally();
    private final RefusalEnds refusals = new RefusalEnds();
    private final ArrayDeque<Removal> completed = new ArrayDeque<>();
    private final Map<TaskKey, Removal> unreachable = new LinkedHashMap<>();
    private Optional<Instant> registered = Optional.empty();
    private Optional<Instant> reregistered = Optional.empty();

    /** A task and the turn in which it left the state; 0 if it was restored or is of an earlier term. */
    private record Removal(RecordedTask task, long turn) {}

    /** Keeps only tasks: counters and subscriptions belong to one leader. */
    static FrameworkPast of(List<RecordedTask> completed, List<RecordedTask> unreachable) {
        var past = new FrameworkPast();
        completed.forEach(task -> past.completed.add(new Removal(task, 0)));
        unreachable.forEach(task -> past.unreachable.put(task.key(), new Removal(task, 0)));
        return past;
    }

    synchronized HistoryPage page(FrameworkId id, long turn) {
        return new HistoryPage.Removed(id, through(completed, turn), through(unreachable.values(), turn));
    }

    private static List<RecordedTask> through(Collection<Removal> removals, long turn) {
        return removals.stream()
                .filter(removal -> removal.turn() <= turn)
                .map(Removal::task)
                .toList();
    }

    /** By the name that follows the framework's in Mesos' metrics. */
    public Tally tally() {
        return tally;
    }

    RefusalEnds refusals() {
        return refusals;
    }

    /** How many of its refusals keep offers in this role away from it then. */
    public int refusals(Role role, Instant now) {
        return refusals.after(role, now);
    }

    synchronized void subscribed(Instant at) {
        registered = registered.or(() -> Optional.of(at));
        reregistered = Optional.of(at);
    }

    /** When it first subscribed with this leader. */
    public synchronized Optional<Instant> registered() {
        return registered;
    }

    /** When it last did. */
    public synchronized Optional<Instant> reregistered() {
        return reregistered;
    }

    synchronized void complete(RecordedTask task, long turn, int tasksMax) {
        completed.add(new Removal(task.over(), turn));
        shrink(tasksMax);
    }

    synchronized void shrink(int tasksMax) {
        while (completed.size() > tasksMax) {
            completed.remove();
        }
        for (Iterator<?> oldest = unreachable.values().iterator(); unreachable.size() > tasksMax; ) {
            oldest.next();
            oldest.remove();
        }
    }

    synchronized void lose(RecordedTask task, long turn, int tasksMax) {
        unreachable.put(task.key(), new Removal(task.over(), turn));
        shrink(tasksMax);
    }

    synchronized List<RecordedTask> removeUnreachable() {
        var removed = unreachable();
        unreachable.clear();
        return removed;
    }

    /** Its agent is back. */
    synchronized Optional<RecordedTask> find(TaskKey task) {
        return Optional.ofNullable(unreachable.remove(task)).map(Removal::task);
    }

    /** Those that are over, the longest ago first. */
    public synchronized List<RecordedTask> completed() {
        return through(completed, Long.MAX_VALUE);
    }

    /** Those whose agent went away with them and has not come back. */
    public synchronized List<RecordedTask> unreachable() {
        return through(unreachable.values(), Long.MAX_VALUE);
    }
}
