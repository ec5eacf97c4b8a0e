package io.moorage.master.archive;

import io.moorage.master.stores.StoreDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the logs in the default store to as much space as its disk has free, by deleting their oldest parts. It deletes no outputs
 * and no history. For one thread; blocks.
 */
public final class LogTrimmer {
    public static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    /** Listing the store is expensive, so it happens only this often, or after the free space has shrunk by a twentieth. */
    static final Duration LIST_INTERVAL = Duration.ofMinutes(30);

    private static final Logger LOG = LoggerFactory.getLogger(LogTrimmer.class);

    /** The key of a {@link StoredTask.Part}, which may be encrypted. */
    private static final Pattern PART =
            Pattern.compile("(tasks/.+/std(?:out|err))\\.\\d+(?:-(\\d{1,18})|\\.end)(?:\\.\\w+\\.enc)?");

    private final StoreDirectory directory;
    private final LongSupplier freeBytes;
    private final InstantSource clock;
    private Instant listedAt = Instant.EPOCH;
    private long freeWhenListed;

    /** @param end {@code Long.MAX_VALUE} for the last part of a complete log */
    private record Part(StoreDirectory.Stored object, String log, long end) {}

    public LogTrimmer(StoreDirectory directory, LongSupplier freeBytes, InstantSource clock) {
        this.directory = directory;
        this.freeBytes = freeBytes;
        this.clock = clock;
    }

    public void check() throws IOException {
        long free = freeBytes.getAsLong();
        var now = clock.instant();
        if (Files.isDirectory(directory.root())
                && (free < freeWhenListed - freeWhenListed / 20 || !now.isBefore(listedAt.plus(LIST_INTERVAL)))) {
            freeWhenListed = free + trim(free);
            listedAt = now;
        }
    }

    /** Returns the number of deleted bytes. */
    private long trim(long free) throws IOException {
        var parts = parts();
        var ends = new HashMap<String, Long>();
        parts.forEach(part -> ends.merge(part.log(), part.end(), Math::max));
        long used = parts.stream().mapToLong(part -> part.object().size()).sum();
        long deleted = 0;
        for (var part : parts) {
            if (used - deleted <= free + deleted) {
                break;
            }
            // The next upload of a running task continues from its latest part.
            if (part.end() == Long.MAX_VALUE || part.end() < ends.getOrDefault(part.log(), 0L)) {
                directory.delete(part.object().key());
                deleted += part.object().size();
            }
        }
        if (deleted > 0) {
            LOG.warn(
                    "Deleted the oldest {} MiB of archived logs to keep room on the disk of '{}'. To keep more, run 'moor settings set archive=STORE'.",
                    deleted >> 20,
                    directory.root());
        }
        return deleted;
    }

    /** Oldest first. */
    private List<Part> parts() throws IOException {
        var parts = new ArrayList<Part>();
        for (var object : directory.listWithLogs()) {
            var name = PART.matcher(object.key());
            if (name.matches()) {
                var end = name.group(2);
                parts.add(new Part(object, name.group(1), end == null ? Long.MAX_VALUE : Long.parseLong(end)));
            }
        }
        return parts;
    }
}
