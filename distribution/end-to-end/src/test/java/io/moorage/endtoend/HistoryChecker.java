package io.moorage.endtoend;

import io.moorage.endtoend.HistoryEvent.Outcome;
import io.moorage.endtoend.HistoryEvent.Read;
import io.moorage.endtoend.HistoryEvent.Restore;
import io.moorage.endtoend.HistoryEvent.Run;
import io.moorage.endtoend.HistoryEvent.TaskExit;
import io.moorage.endtoend.HistoryEvent.TaskRead;
import io.moorage.endtoend.HistoryEvent.TaskStart;
import io.moorage.endtoend.HistoryEvent.Write;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** Finds consistency violations in a history. The read that starts last is taken as the final state. */
final class HistoryChecker {
    enum Kind {
        LOST_WRITE,
        DOUBLED_RUN,
        RESTARTED_TASK,
        WRONG_READ
    }

    record Violation(Kind kind, String detail) {}

    private final List<HistoryEvent> history;
    private final List<Restore> restores;
    private final Map<Integer, Write> writes = new HashMap<>();
    private final List<Violation> violations = new ArrayList<>();

    private HistoryChecker(List<HistoryEvent> history) {
        this.history = history;
        restores = all(Restore.class);
        all(Write.class).forEach(write -> writes.put(write.key(), write));
    }

    static List<Violation> check(List<HistoryEvent> history) {
        var checker = new HistoryChecker(history);
        checker.findMissingKeys();
        checker.findUnwrittenKeys();
        checker.findMissingTasks();
        checker.findRepeatedProcesses();
        return List.copyOf(checker.violations);
    }

    /** Once a key is acknowledged or read, every later read must contain it. Reports the last read that does not. */
    private void findMissingKeys() {
        var reads = all(Read.class).stream()
                .sorted(Comparator.comparingLong(Read::start).reversed())
                .toList();
        for (var write : writes.values()) {
            boolean acknowledged = write.outcome() == Outcome.ACKNOWLEDGED;
            long visibleAt = reads.stream()
                    .filter(read -> read.keys().get(write.key()))
                    .mapToLong(Read::end)
                    .reduce(acknowledged ? write.end() : Long.MAX_VALUE, Math::min);
            reads.stream()
                    .filter(read -> read.start() > visibleAt && !read.keys().get(write.key()))
                    .filter(read -> !mayBeDiscarded(write, visibleAt, read))
                    .findFirst()
                    .ifPresent(read -> report(
                            acknowledged && read.equals(reads.getFirst()) ? Kind.LOST_WRITE : Kind.WRONG_READ,
                            describe(read) + " lacks " + write));
        }
    }

    private boolean mayBeDiscarded(Write write, long visibleAt, Read read) {
        return restores.stream()
                .anyMatch(restore -> visibleAt >= restore.backupStart()
                        && write.start() <= restore.restoredAt()
                        && read.end() >= restore.restoredAt());
    }

    private void findUnwrittenKeys() {
        for (var read : all(Read.class)) {
            read.keys().stream().forEach(key -> {
                var write = writes.get(key);
                if (write == null || write.start() > read.end() || write.outcome() == Outcome.REJECTED) {
                    report(Kind.WRONG_READ, describe(read) + " has the unwritten key " + key);
                }
            });
        }
    }

    private void findMissingTasks() {
        var starts = all(TaskStart.class);
        for (var read : all(TaskRead.class)) {
            for (var start : starts) {
                if (start.seenAt() < read.start() && !read.tasks().contains(start.task())) {
                    report(
                            Kind.WRONG_READ,
                            "%s of master %d at %d lacks %s"
                                    .formatted(read.path(), read.master(), read.start(), start));
                }
            }
        }
    }

    private void findRepeatedProcesses() {
        var runs = new HashSet<String>();
        var apps = new HashSet<String>();
        for (var event : history) {
            if (event instanceof Run run && !runs.add(run.name())) {
                report(Kind.DOUBLED_RUN, run.name());
            } else if (event instanceof TaskExit || (event instanceof TaskStart start && !apps.add(start.app()))) {
                report(Kind.RESTARTED_TASK, event.toString());
            }
        }
    }

    private static String describe(Read read) {
        return "The read of master %d from %d to %d".formatted(read.master(), read.start(), read.end());
    }

    private void report(Kind kind, String detail) {
        violations.add(new Violation(kind, detail));
    }

    private <T> List<T> all(Class<T> type) {
        return history.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
