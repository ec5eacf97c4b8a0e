package io.moorage.agent.runtime.docker;

import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * Copies the new entries of Docker's log to the sandbox, each exactly once.
 *
 * <p>A followed log silently skips and repeats entries when Docker rotates it, and {@code since} drops entries whose times are out of order.
 * Only a snapshot of the last N entries is reliable. So N grows until the snapshot contains the last copied entry. If the whole log does not
 * contain it, Docker has discarded output, and the gap is marked.
 *
 * <p>With the driver {@code local}, the copy has two inaccuracies: an unterminated last line of over 16 KiB gains a
 * newline, and parts of a line of over 128 MiB can be lost or repeated.
 */
final class LogCopy {
    /** The value of {@code tail} that selects the whole log. */
    static final int ALL = -1;

    static final String GAP = "output may be missing here: Docker rotated its log before the agent could copy it";

    private static final int TAIL_MIN = 32;
    private static final int TAIL_MAX = 4_000_000;
    private static final int TAIL_GROWTH = 3;

    /** Docker's log of one container. */
    interface Source {
        Entries last(int tail) throws IOException;
    }

    /** Consecutive entries, oldest first. */
    interface Entries extends Closeable {
        Optional<LogEntry> next() throws IOException;
    }

    private enum Search {
        FOUND,
        TRY_MORE,
        TRY_ALL
    }

    private final Source source;
    private final LogFiles files;
    private final long retainedBytes;
    private long snapshotBytes;

    /** Takes the size up to which Docker is certain to have discarded nothing. */
    LogCopy(Source source, LogFiles files, long retainedBytes) {
        this.source = source;
        this.files = files;
        this.retainedBytes = retainedBytes;
    }

    /** Copies everything logged so far and returns whether anything was new. */
    boolean catchUp() throws IOException {
        var last = files.last();
        if (last.isEmpty() || !copyAfter(last.get())) {
            try (var entries = open(ALL)) {
                if (last.isPresent()) {
                    files.restart(GAP);
                }
                copy(entries, last.isPresent());
            }
        }
        return !files.last().equals(last);
    }

    private boolean copyAfter(LogFiles.Position last) throws IOException {
        var search = Search.TRY_MORE;
        for (int tail = TAIL_MIN; search == Search.TRY_MORE && tail < TAIL_MAX; tail *= TAIL_GROWTH) {
            search = copyAfter(last, tail);
        }
        return search == Search.FOUND || copyAfter(last, ALL) == Search.FOUND;
    }

    private Search copyAfter(LogFiles.Position last, int tail) throws IOException {
        try (var entries = open(tail)) {
            // Entries with equal times can be counted only in a snapshot that starts before the first of them.
            boolean startsEarlier = false;
            Instant otherStream = null;
            int matches = 0;
            int seen = 0;
            for (var next = next(entries); next.isPresent(); next = next(entries)) {
                var entry = next.get();
                if (seen++ == 0 && tail != ALL && entry.time().isAfter(last.time())) {
                    return Search.TRY_MORE;
                }
                if (last.matches(entry)) {
                    if (!startsEarlier && tail != ALL) {
                        return Search.TRY_MORE;
                    }
                    if (++matches == last.count()) {
                        copy(entries, startsEarlier);
                        return Search.FOUND;
                    }
                } else if (entry.stderr() == last.stderr()) {
                    startsEarlier = true;
                } else {
                    // Only the first part of a line carries the time at which it was logged.
                    boolean firstPart = otherStream != null && !otherStream.equals(entry.time());
                    startsEarlier |= firstPart && entry.time().isBefore(last.time());
                    otherStream = entry.time();
                }
            }
            return seen < tail ? Search.TRY_ALL : Search.TRY_MORE;
        }
    }

    private void copy(Entries entries, boolean startVerified) throws IOException {
        long skippedBytes = snapshotBytes;
        for (var next = next(entries); next.isPresent(); next = next(entries)) {
            files.append(next.get());
        }
        if (!startVerified && snapshotBytes > skippedBytes && snapshotBytes >= retainedBytes) {
            files.mark("earlier output may be missing: Docker's log was full when the agent copied it");
        }
        files.flush();
    }

    private Entries open(int tail) throws IOException {
        snapshotBytes = 0;
        return source.last(tail);
    }

    private Optional<LogEntry> next(Entries entries) throws IOException {
        var next = entries.next();
        next.ifPresent(
                entry -> snapshotBytes += LogEntry.TIME_BYTES + entry.text().remaining());
        return next;
    }
}
