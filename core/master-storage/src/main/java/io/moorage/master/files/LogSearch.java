package io.moorage.master.files;

import io.moorage.endpoints.LogMarks;
import io.moorage.link.ToMaster;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import io.moorage.protocol.api.LogApi;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** One request's part of a search. It reads one log at a time until it reaches a limit. Blocks. */
final class LogSearch {
    static final int WARNINGS_MAX = 100;

    /** Where the tasks of a batch job with {@code reuse} keep the logs of their indexes. */
    private static final String INDEXES = ".moorage-indexes";

    private static final Pattern INDEX_LOG = Pattern.compile(Pattern.quote(INDEXES) + "/\\d{1,10}\\.std(out|err)");

    /** The files of the tasks that the caller may read, in their sandboxes or in the archive. */
    interface Source {
        ToMaster.FileContent read(TaskRun run, String path, long offset) throws IOException;

        ToMaster.FileListing list(TaskRun run, String path) throws IOException;
    }

    /** What to search for; an empty {@code stream} selects both. */
    record Query(LinePattern pattern, String stream, Optional<Instant> since, int matchesMax, long bytesMax) {}

    private final Query query;
    private final Set<String> indexedKinds;
    private final Source source;
    private final BooleanSupplier outOfTime;
    private final List<LogApi.LogMatch> matches = new ArrayList<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<List<Object>> sharedLines = new HashSet<>();
    private long bytes;
    private boolean advanced;

    /** @param indexedKinds the kinds whose tasks may keep a log for each index */
    LogSearch(Query query, Set<String> indexedKinds, Source source, BooleanSupplier outOfTime) {
        this.query = query;
        this.indexedKinds = indexedKinds;
        this.source = source;
        this.outOfTime = outOfTime;
    }

    void warn(String message) {
        warnings.add(message);
    }

    LogApi.LogMatches run(List<TaskRun> runs, LogCursor from) {
        var left = new TreeMap<String, TaskRun>();
        runs.forEach(run -> left.put(LogCursor.key(run), run));
        var sandboxes = new HashSet<List<String>>();
        while (!left.isEmpty()) {
            var entry = left.pollFirstEntry();
            var run = entry.getValue();
            boolean latest = sandboxes.add(List.of(run.frameworkId(), run.agentId(), run.id()));
            if (entry.getKey().compareTo(from.task()) < 0) {
                continue;
            }
            if (!latest) {
                warn("Only the latest launch of task '%s' was searched.".formatted(run.id()));
                continue;
            }
            var stop =
                    searchTask(run, entry.getKey().equals(from.task()) ? from : new LogCursor(entry.getKey(), "", 0));
            if (stop.isPresent()) {
                return result(stop.map(at -> new LogApi.LogSearchStop(
                        reachedLimit(), run.id(), at.file(), at.offset(), left.size(), at.text())));
            }
        }
        return result(Optional.empty());
    }

    private LogApi.LogMatches result(Optional<LogApi.LogSearchStop> stop) {
        return new LogApi.LogMatches(matches, bytes, List.copyOf(warnings), stop);
    }

    /** Returns the name of a limit, or an empty string. Time counts only after some progress, so that a slow search still ends. */
    private String reachedLimit() {
        if (matches.size() >= query.matchesMax()) {
            return "matches";
        }
        if (bytes >= query.bytesMax()) {
            return "bytes";
        }
        if (warnings.size() >= WARNINGS_MAX) {
            return "warnings";
        }
        return advanced && outOfTime.getAsBoolean() ? "time" : "";
    }

    /** Returns where it stopped, or empty at the end of the task's logs. */
    private Optional<LogCursor> searchTask(TaskRun run, LogCursor from) {
        if (!reachedLimit().isEmpty()) {
            return Optional.of(from);
        }
        if (run.archive().filter("lost"::equals).isPresent()) {
            warn("The archive may lack the last output of task '%s'.".formatted(run.id()));
        }
        try {
            for (var log : logs(run).tailSet(from.file())) {
                long offset = log.equals(from.file()) ? from.offset() : 0;
                var stop = reachedLimit().isEmpty() ? searchLog(run, log, offset) : Optional.of(offset);
                if (stop.isPresent()) {
                    return stop.map(at -> new LogCursor(from.task(), log, at));
                }
                advanced = true;
            }
        } catch (IOException e) {
            warn("Cannot search task '%s': %s".formatted(run.id(), e.getMessage()));
        }
        advanced = true;
        return Optional.empty();
    }

    private SortedSet<String> logs(TaskRun run) throws IOException {
        var logs = new TreeSet<>(List.of("stdout", "stderr"));
        if (indexedKinds.contains(run.workload().kind())) {
            var listing = source.list(run, INDEXES);
            listing.entries().stream()
                    .filter(file -> file.size() > 0)
                    .map(ToMaster.FileEntry::path)
                    .filter(INDEX_LOG.asMatchPredicate())
                    .forEach(logs::add);
            if (!listing.error().isEmpty()
                    && (!listing.entries().isEmpty() || run.request().outputs().contains(INDEXES))) {
                warn("Cannot search all indexes of task '%s': %s".formatted(run.id(), listing.error()));
            }
        }
        logs.removeIf(log -> !log.endsWith(query.stream()));
        return logs;
    }

    private Optional<Long> searchLog(TaskRun run, String log, long offset) throws IOException {
        long first = query.since().isEmpty()
                ? 0
                : marks(run, log).before(query.since().get()).size(log);
        Consumer<String> logWarnings = message -> warn("Task '%s', %s: %s".formatted(run.id(), log, message));
        var lines = new LogLines(from -> read(run, log, from, logWarnings), Math.max(first, offset), logWarnings);
        // Read after the log's size, so that the marks cover every line.
        Optional<LogMarks> marks = Optional.empty();
        for (var next = lines.next(); next.isPresent(); next = lines.next()) {
            var line = next.get();
            if (!reachedLimit().isEmpty()) {
                return Optional.of(line.offset());
            }
            advanced = true;
            bytes += line.end() - line.offset();
            var text = query.pattern().find(line.text());
            if (text.isPresent() && isNew(run, log, line.offset(), text.get())) {
                marks = marks.isPresent() ? marks : Optional.of(marks(run, log));
                var time = marks.orElseThrow().timeOf(log, line.end());
                matches.add(new LogApi.LogMatch(
                        run.frameworkId(),
                        run.agentId(),
                        run.id(),
                        log,
                        line.offset(),
                        text.get(),
                        time.map(LogMarks.Time::at),
                        time.map(LogMarks.Time::precision)));
            }
        }
        return Optional.empty();
    }

    /** The tasks of a custom executor share its logs. */
    private boolean isNew(TaskRun run, String log, long offset, String text) {
        return run.request()
                .executorId()
                .map(executor ->
                        sharedLines.add(List.of(run.frameworkId(), run.agentId(), executor, log, offset, text)))
                .orElse(true);
    }

    private ToMaster.FileContent read(TaskRun run, String log, long offset, Consumer<String> logWarnings)
            throws IOException {
        var content = source.read(run, log, offset);
        if (content.error().contains(ToMaster.FileContent.NO_SANDBOX)) {
            throw new IOException("Its agent has no sandbox for it, and its logs are not archived.");
        }
        // A task that has not started has no logs.
        if (!content.error().isEmpty()
                && (run.startedAt().isPresent() || !content.error().contains("no such file"))) {
            logWarnings.accept(content.error());
        }
        return content;
    }

    private LogMarks marks(TaskRun run, String log) throws IOException {
        return log.startsWith(INDEXES)
                ? LogMarks.NONE
                : LogMarks.parse(
                        new String(source.read(run, LogMarks.FILE, 0).data().toBytes(), StandardCharsets.UTF_8));
    }
}
