package io.moorage.master.archive;

import io.moorage.api.Blob;
import io.moorage.api.TaskFiles;
import io.moorage.api.store.ObjectStore;
import io.moorage.endpoints.LogMarks;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToMaster;
import io.moorage.master.stores.SandboxStream;
import io.moorage.master.taskhistory.UploadState;
import io.moorage.master.transfers.FileRange;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Copies the files of one task from its agent to the store. A repeated upload continues where the last one stopped. Blocks. */
final class TaskUpload {
    static final long PART_BYTES_MAX = 256L << 20;

    /** Later parts of a running task's log are not archived. */
    static final int PARTS_MAX = 10_000;

    /** The tasks of a custom executor share its logs, so each keeps only their end. */
    static final long SHARED_LOG_BYTES_MAX = 4L << 20;

    /** A running task's log times are thinned to this size, because they can be much larger than its new output. */
    static final int RECENT_TIMES_BYTES = 8 << 10;

    private static final int COMPARED_BYTES = 1 << 10;
    private static final int CHUNK_BYTES = LinkProtocol.FILE_CHUNK_BYTES_MAX;

    private final ObjectStore store;
    private final TaskRun run;
    private final Sandbox sandbox;
    private final Set<String> unreadable = new HashSet<>();
    private long storedBytes;

    /** Reads a chunk of a file of the task's sandbox. */
    interface Sandbox {
        ToMaster.FileContent read(String path, long offset, int length) throws IOException;

        /** Reads from the offset, at most up to {@code end}. */
        default FileRange stream(String path, long offset, long end) throws IOException {
            return FileRange.of(read(path, offset, CHUNK_BYTES));
        }
    }

    TaskUpload(ObjectStore store, TaskRun run, Sandbox sandbox) {
        this.store = store;
        this.run = run;
        this.sandbox = sandbox;
    }

    /** Uploads the files of a task that has ended. */
    UploadState finish() throws IOException {
        var stored = StoredTask.list(store, run);
        storedBytes = stored.sizes().getOrDefault(StoredTask.OUTPUTS, 0L)
                + StoredTask.LOGS.stream()
                        .flatMap(log -> stored.parts(log).stream())
                        .mapToLong(StoredTask.Part::size)
                        .sum();
        log(stored, "stdout", true);
        if (!run.request().outputs().isEmpty() && !stored.sizes().containsKey(StoredTask.OUTPUT_INDEX)) {
            outputs(stored);
        }
        var times = start(LogMarks.FILE, 0);
        if (times.isPresent()) {
            put(stored.key(StoredTask.LOG_TIMES), times.get().data().toBytes());
        }
        log(stored, "stderr", true);
        return StoredTask.LOGS.stream().anyMatch(log -> unreadable.contains(log) && !stored.isWhole(log))
                ? UploadState.LOST
                : UploadState.STORED;
    }

    /** Returns the size of the task's files in the store, after {@link #finish}. */
    long storedBytes() {
        return storedBytes;
    }

    /** Uploads what a running task has logged so far, and returns the offset up to which its agent may trim the log. */
    long rotate(String log) throws IOException {
        var stored = StoredTask.list(store, run);
        return sharesLogs() || stored.parts(log).size() >= PARTS_MAX ? Long.MAX_VALUE : log(stored, log, false);
    }

    /** Returns the sizes of the logs in the sandbox that are not empty. */
    static Map<String, Long> logSizes(Sandbox sandbox) throws IOException {
        var sizes = new HashMap<String, Long>();
        for (var log : StoredTask.LOGS) {
            long size = sandbox.read(log, 0, 0).size();
            if (size > 0) {
                sizes.put(log, size);
            }
        }
        return sizes;
    }

    /** Uploads what a running task has added to its logs, in case its machine is lost. */
    void checkpoint() throws IOException {
        var stored = StoredTask.list(store, run);
        // Read first, so that no time refers to output that is not archived.
        var times = recentTimes(stored);
        var logs = StoredTask.LOGS.stream()
                .filter(log -> !stored.isWhole(log) && stored.parts(log).size() < PARTS_MAX)
                .toList();
        for (var log : logs) {
            log(stored, log, false);
        }
        if (times.length > 0 && !logs.isEmpty()) {
            put(stored.key(StoredTask.RECENT_LOG_TIMES), times);
        }
        var grown = StoredTask.list(store, run);
        for (var log : logs) {
            new LogCompaction(store, grown, log).merge(sharesLogs() ? SHARED_LOG_BYTES_MAX : PART_BYTES_MAX);
        }
    }

    private byte[] recentTimes(StoredTask stored) throws IOException {
        long from = Math.max(0, sandbox.read(LogMarks.FILE, 0, 0).size() - RECENT_TIMES_BYTES);
        var text =
                new String(sandbox.read(LogMarks.FILE, from, CHUNK_BYTES).data().toBytes(), StandardCharsets.UTF_8);
        if (from > 0) {
            var earlier = stored.sizes().containsKey(StoredTask.RECENT_LOG_TIMES)
                    ? store.read(stored.key(StoredTask.RECENT_LOG_TIMES), 0, CHUNK_BYTES)
                    : new byte[0];
            text = LogMarks.parse(new String(earlier, StandardCharsets.UTF_8))
                    .followedBy(LogMarks.parse(text.substring(text.indexOf('\n') + 1)))
                    .text();
        }
        while (text.length() > RECENT_TIMES_BYTES) {
            text = LogMarks.parse(text).thinned();
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the offset in the sandbox's file up to which it is archived. */
    private long log(StoredTask stored, String log, boolean last) throws IOException {
        new LogCompaction(store, stored, log).deleteUnused(sharesLogs() ? stored.end(log) - SHARED_LOG_BYTES_MAX : 0);
        long base = stored.start(log);
        if (wasRewritten(stored, log)) {
            put(stored.key(StoredTask.startName(log, stored.end(log))), new byte[0]);
            store.delete(stored.key(StoredTask.startName(log, base)));
            base = stored.end(log);
        }
        long from = stored.end(log) - base;
        var next = start(log, from);
        long size = next.map(ToMaster.FileContent::size).orElse(from);
        if (sharesLogs() && size - from > SHARED_LOG_BYTES_MAX) {
            next = start(log, size - SHARED_LOG_BYTES_MAX);
        }
        boolean ended = stored.isWhole(log);
        while (next.isPresent() && next.get().offset() < size) {
            long offset = next.get().offset();
            from = Math.min(size, offset + PART_BYTES_MAX);
            ended = last && from == size;
            copy(log, next.get(), from, stored.key(StoredTask.partName(log, base + offset, base + from, ended)));
            next = from < size ? start(log, from) : Optional.empty();
        }
        // An empty part ends a log, or tells an empty log from one that was not uploaded.
        boolean needsEmptyPart = last ? !ended : (from == 0 && stored.parts(log).isEmpty());
        if (needsEmptyPart && !unreadable.contains(log)) {
            put(stored.key(StoredTask.partName(log, base + from, base + from, last)), new byte[0]);
        }
        return from;
    }

    /**
     * Returns whether the file has other content than was archived, as after {@code echo > /dev/stderr}, which truncates it. A file
     * that is merely shorter or has zeros, as after a power failure, has nothing new.
     */
    private boolean wasRewritten(StoredTask stored, String log) throws IOException {
        long base = stored.start(log);
        if (stored.end(log) == base || stored.isWhole(log)) {
            return false;
        }
        long size = read(log, 0, 0).map(ToMaster.FileContent::size).orElse(0L);
        long end = Math.min(stored.end(log), base + size);
        var part = stored.parts(log).stream()
                .filter(one -> one.offset() < end && end <= one.end())
                .findFirst();
        if (size == 0 || part.isEmpty()) {
            return false;
        }
        long from = Math.max(end - COMPARED_BYTES, Math.max(base, part.get().offset()));
        int length = (int) (end - from);
        var archived =
                store.read(stored.key(part.get().name()), from - part.get().offset(), length);
        var current = read(log, from - base, length)
                .filter(content -> content.offset() == from - base)
                .map(content -> content.data().toBytes())
                .orElse(archived);
        return IntStream.range(0, Math.min(archived.length, current.length))
                .anyMatch(i -> current[i] != 0 && current[i] != archived[i]);
    }

    private boolean sharesLogs() {
        return run.request().executorId().isPresent();
    }

    private void outputs(StoredTask stored) throws IOException {
        var first = start(TaskFiles.ARCHIVE, 0).filter(content -> content.size() <= TaskFiles.ARCHIVE_BYTES_MAX);
        if (first.isPresent()) {
            long size = first.get().size();
            var key = stored.key(StoredTask.OUTPUTS);
            if (!stored.sizes().containsKey(StoredTask.OUTPUTS)) {
                copy(TaskFiles.ARCHIVE, first.get(), size, key);
            }
            var copy = new SandboxStream(
                    offset -> FileRange.of(new ToMaster.FileContent(
                            0, offset, size, Blob.of(store.read(key, offset, CHUNK_BYTES)), "")),
                    FileRange.of(first.get()),
                    size);
            put(stored.key(StoredTask.OUTPUT_INDEX), OutputIndex.CODEC.encode(OutputIndex.of(copy)));
        }
    }

    /** Returns the first chunk, or empty if the file cannot ever be read. */
    private Optional<ToMaster.FileContent> start(String path, long offset) throws IOException {
        return read(path, offset, CHUNK_BYTES);
    }

    private Optional<ToMaster.FileContent> read(String path, long offset, int length) throws IOException {
        var content = sandbox.read(path, offset, length);
        if (content.failedForNow()) {
            throw new IOException(content.error());
        }
        // A task that could not start has no logs, and has lost nothing.
        if (!content.error().isEmpty()
                && !content.error().toLowerCase(Locale.ROOT).contains("no such file")) {
            unreadable.add(path);
        }
        return Optional.of(content).filter(read -> read.error().isEmpty());
    }

    private void copy(String path, ToMaster.FileContent first, long end, String key) throws IOException {
        try (var content = new SandboxStream(offset -> sandbox.stream(path, offset, end), FileRange.of(first), end)) {
            store.put(key, content, end - first.offset());
            storedBytes += end - first.offset();
        }
    }

    private void put(String key, byte[] content) throws IOException {
        store.put(key, new ByteArrayInputStream(content), content.length);
        storedBytes += content.length;
    }
}
