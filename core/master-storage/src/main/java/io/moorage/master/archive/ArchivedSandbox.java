package io.moorage.master.archive;

import io.moorage.api.Blob;
import io.moorage.api.TaskFiles;
import io.moorage.api.store.ObjectStore;
import io.moorage.codec.CodecException;
import io.moorage.endpoints.LogMarks;
import io.moorage.link.ToMaster;
import io.moorage.protocol.api.HistoryApi;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The archived files of one task, read like its sandbox: the logs, the tar file of outputs, and what that contains. Thread-safe; blocks. */
final class ArchivedSandbox {
    private static final String INCOMPLETE = "the rest of this log is not in the archive";

    private final ObjectStore store;
    private final StoredTask stored;
    private final long endedMillis;
    private @Nullable OutputIndex index;

    ArchivedSandbox(ObjectStore store, TaskRun run) throws IOException {
        this.store = store;
        stored = StoredTask.list(store, run);
        endedMillis =
                run.end().map(HistoryApi.TaskEnd::at).orElse(run.launchedAt()).toEpochMilli();
    }

    boolean isEmpty() {
        return stored.sizes().isEmpty();
    }

    boolean isWhole() {
        return stored.isWhole();
    }

    ToMaster.FileContent read(String path, long offset, int length) throws IOException {
        if (StoredTask.LOGS.contains(path) && !stored.parts(path).isEmpty()) {
            return log(path, offset, length);
        }
        var times =
                stored.sizes().containsKey(StoredTask.LOG_TIMES) ? StoredTask.LOG_TIMES : StoredTask.RECENT_LOG_TIMES;
        var object = path.equals(LogMarks.FILE) ? times : path.equals(TaskFiles.ARCHIVE) ? StoredTask.OUTPUTS : "";
        var size = stored.sizes().get(object);
        if (size != null) {
            return path.equals(LogMarks.FILE)
                    ? times(object, size, offset, length)
                    : range(object, 0, size, offset, length);
        }
        var place = index().places().get(path);
        if (path.isEmpty() || (place != null && place.directory())) {
            return failure(path, "is a directory");
        }
        if (place != null && place.size() == OutputIndex.Place.SPECIAL) {
            return failure(path, "not a regular file");
        }
        return place == null
                ? failure(path, absence())
                : range(StoredTask.OUTPUTS, place.offset(), place.size(), offset, length);
    }

    ToMaster.FileListing list(String path) throws IOException {
        var index = index();
        var own = index.places().get(path);
        if (!path.isEmpty() && (own == null || !own.directory() || !index.whole())) {
            var cause = own == null || own.directory() ? absence() : "a path component is not a directory";
            return new ToMaster.FileListing(0, List.of(), "Cannot list '%s': %s.".formatted(path, cause));
        }
        var prefix = path.isEmpty() ? "" : path + "/";
        var entries = new TreeMap<String, ToMaster.FileEntry>();
        index.places().forEach((name, place) -> {
            if (name.startsWith(prefix) && name.indexOf('/', prefix.length()) < 0) {
                entries.put(
                        name,
                        new ToMaster.FileEntry(
                                name, place.directory(), Math.max(0, place.size()), place.modifiedMillis()));
            }
        });
        if (path.isEmpty()) {
            StoredTask.LOGS.stream()
                    .filter(log -> !stored.parts(log).isEmpty())
                    .forEach(log -> entries.put(log, new ToMaster.FileEntry(log, false, size(log), endedMillis)));
            Optional.ofNullable(stored.sizes().get(StoredTask.OUTPUTS))
                    .ifPresent(size -> entries.put(
                            TaskFiles.ARCHIVE, new ToMaster.FileEntry(TaskFiles.ARCHIVE, false, size, endedMillis)));
        }
        return new ToMaster.FileListing(0, List.copyOf(entries.values()), "");
    }

    /** The archive keeps the output from before a truncation, so its offsets can differ from those in the agent's marks. */
    private ToMaster.FileContent times(String object, long size, long offset, int length) throws IOException {
        if (stored.start("stdout") == 0 && stored.start("stderr") == 0) {
            return range(object, 0, size, offset, length);
        }
        var text = new String(store.read(stored.key(object), 0, Math.toIntExact(size)), StandardCharsets.UTF_8);
        var shifted = LogMarks.parse(text)
                .shifted(stored.start("stdout"), stored.start("stderr"))
                .text();
        int from = Math.clamp(offset, 0, shifted.length());
        return new ToMaster.FileContent(
                0,
                offset,
                shifted.length(),
                Blob.utf8(shifted.substring(from, Math.min(shifted.length(), from + length))),
                "");
    }

    /** Does the same as {@link #logPart} with the offsets of the file in the sandbox. */
    Optional<ToMaster.FileContent> rotated(String log, long offset, int length) throws IOException {
        long base = stored.start(log);
        return logPart(log, base + offset, length)
                .map(part -> new ToMaster.FileContent(0, part.offset() - base, part.size() - base, part.data(), ""));
    }

    /** Returns the bytes of a log from an offset, or from the next one that was archived. Empty if there is none. */
    private Optional<ToMaster.FileContent> logPart(String log, long offset, int length) throws IOException {
        var part = stored.parts(log).stream()
                .filter(one -> one.size() > 0 && one.end() > offset)
                .min(Comparator.comparingLong(StoredTask.Part::offset));
        if (part.isEmpty()) {
            return Optional.empty();
        }
        long from = Math.max(offset, part.get().offset());
        var data = range(
                        part.get().name(),
                        0,
                        part.get().size(),
                        from - part.get().offset(),
                        length)
                .data();
        return Optional.of(new ToMaster.FileContent(0, from, size(log), data, ""));
    }

    private ToMaster.FileContent log(String log, long offset, int length) throws IOException {
        var part = logPart(log, offset, length);
        if (part.isPresent()) {
            return part.get();
        }
        // A reader that followed the log until the machine was lost has more than the archive, and must not start
        // again.
        if (!stored.isWhole(log) && offset > size(log)) {
            return failure(log, INCOMPLETE);
        }
        var notice = notice(log);
        int from = Math.clamp(offset - stored.end(log), 0, notice.length);
        return new ToMaster.FileContent(
                0,
                offset,
                size(log),
                Blob.of(Arrays.copyOfRange(notice, from, Math.min(notice.length, from + length))),
                "");
    }

    private long size(String log) {
        return stored.end(log) + notice(log).length;
    }

    /** A log without its last part ends in a notice, unless it is empty: readers would then prefer it to the log that has output. */
    private byte[] notice(String log) {
        return stored.isWhole(log) || stored.end(log) == 0
                ? new byte[0]
                : ("\n[moorage: " + INCOMPLETE + "]\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Reads from a file that is the range of an object from {@code start}. */
    private ToMaster.FileContent range(String object, long start, long size, long offset, int length)
            throws IOException {
        int count = Math.clamp(size - offset, 0, length);
        var data = count == 0 ? new byte[0] : store.read(stored.key(object), start + offset, count);
        if (data.length != count) {
            throw new IOException("the object '%s' is truncated".formatted(stored.key(object)));
        }
        return new ToMaster.FileContent(0, offset, size, Blob.of(data), "");
    }

    private String absence() throws IOException {
        if (!index().whole()) {
            return "the outputs have too many files to read singly from the archive; copy '%s' instead"
                    .formatted(TaskFiles.ARCHIVE);
        }
        return isWhole()
                ? "no such file in the archive, which has only logs and declared outputs"
                : "the sandbox cannot be read, and its upload to the archive is incomplete or was deleted to free space";
    }

    private static ToMaster.FileContent failure(String path, String cause) {
        return new ToMaster.FileContent(0, 0, -1, Blob.EMPTY, "Cannot read '%s': %s.".formatted(path, cause));
    }

    private synchronized OutputIndex index() throws IOException {
        if (index == null) {
            var size = stored.sizes().get(StoredTask.OUTPUT_INDEX);
            try {
                var read = size == null
                        ? OutputIndex.EMPTY
                        : OutputIndex.CODEC.decode(
                                store.read(stored.key(StoredTask.OUTPUT_INDEX), 0, Math.toIntExact(size)));
                if (read.version() > OutputIndex.VERSION) {
                    throw new IOException("the index of the outputs needs a later release");
                }
                index = read;
            } catch (CodecException e) {
                throw new IOException("the index of the outputs is damaged", e);
            }
        }
        return index;
    }
}
