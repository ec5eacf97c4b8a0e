package io.moorage.endtoend;

import java.util.BitSet;
import java.util.Set;

/** An observation by a client or task during a fault test. All times come from one monotonic clock. */
sealed interface HistoryEvent {
    enum Outcome {
        ACKNOWLEDGED,
        REJECTED,
        UNKNOWN
    }

    /** The only attempt to add a key. Keys are never removed. */
    record Write(int master, long start, long end, int key, Outcome outcome) implements HistoryEvent {}

    /** A successful read of all keys. */
    record Read(int master, long start, long end, BitSet keys) implements HistoryEvent {}

    /** A successful listing of the active tasks. */
    record TaskRead(int master, String path, long start, Set<String> tasks) implements HistoryEvent {}

    /** A process of an app with one instance, which should run until the test ends. */
    record TaskStart(long seenAt, String app, String task, long pid) implements HistoryEvent {}

    /** The end of an app's process. */
    record TaskExit(String app) implements HistoryEvent {}

    /** An execution of a cron slot or batch index that allows no retries. */
    record Run(String name) implements HistoryEvent {}

    /** A restore, which may discard the writes between its two times. */
    record Restore(long backupStart, long restoredAt) implements HistoryEvent {}
}
