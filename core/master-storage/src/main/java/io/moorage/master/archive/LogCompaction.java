package io.moorage.master.archive;

import io.moorage.api.Blob;
import io.moorage.api.store.ObjectStore;
import io.moorage.link.ToMaster;
import io.moorage.master.archive.StoredTask.Part;
import io.moorage.master.stores.SandboxStream;
import io.moorage.master.transfers.FileRange;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** Merges the small parts of an archived log, so that their number grows only with the logarithm of the uploads. Blocks. */
record LogCompaction(ObjectStore store, StoredTask stored, String log) {
    /** A merge has at least this many parts, and this many times the size of its first, so each byte is rewritten only a few times. */
    private static final int FACTOR = 8;

    private static final int READ_BYTES = 1 << 20;

    /** Stores the latest parts as one, if there are enough. They remain for their current readers, until {@link #deleteUnused}. */
    void merge(long bytesMax) throws IOException {
        var parts = mergeable(stored.parts(log), bytesMax);
        if (!parts.isEmpty()) {
            long from = parts.getFirst().offset();
            long end = parts.getLast().end();
            store.put(
                    stored.key(StoredTask.partName(log, from, end, false)),
                    new SandboxStream(offset -> read(parts, offset), read(parts, from), end),
                    end - from);
        }
    }

    /** Deletes the parts that another one contains, and those that end before an offset. */
    void deleteUnused(long before) throws IOException {
        var used =
                stored.parts(log).stream().filter(part -> part.end() >= before).collect(Collectors.toSet());
        for (var part : stored.allParts(log)) {
            if (!used.contains(part)) {
                store.delete(stored.key(part.name()));
            }
        }
    }

    private static List<Part> mergeable(List<Part> parts, long bytesMax) {
        int first = parts.size();
        for (int i = parts.size() - 2; i >= 0; i--) {
            var part = parts.get(i);
            long bytes = parts.getLast().end() - part.offset();
            if (bytes > bytesMax || part.end() < parts.get(i + 1).offset()) {
                break;
            }
            if (parts.size() - i >= FACTOR && bytes >= part.size() * FACTOR) {
                first = i;
            }
        }
        return parts.subList(first, parts.size());
    }

    private FileRange read(List<Part> parts, long offset) throws IOException {
        var part = parts.stream().filter(one -> one.end() > offset).findFirst().orElseThrow();
        var data = store.read(stored.key(part.name()), offset - part.offset(), READ_BYTES);
        return FileRange.of(new ToMaster.FileContent(0, offset, part.end(), Blob.of(data), ""));
    }
}
