package io.moorage.agent.daemon.volumes.copy;

import java.io.IOException;
import java.util.Optional;

/** Compares the content of regular files with the previous index. Times are no evidence, because they miss writes through mmap. */
final class FileDiffer {
    private final TreeIndex previous;
    private final TreeIndex next;
    private final LazySink sink;
    private final ChunkReader reader;
    private final Optional<TreeDiffer.Cloner> cloner;
    private long previousChunk;

    FileDiffer(
            TreeIndex previous, TreeIndex next, LazySink sink, ChunkReader reader, Optional<TreeDiffer.Cloner> cloner) {
        this.previous = previous;
        this.next = next;
        this.sink = sink;
        this.reader = reader;
        this.cloner = cloner;
    }

    /** Sends a file's changes. If it is {@code known}, the previous index is at its first chunk. */
    void compare(FileHandle file, long size, boolean known) throws IOException {
        previousChunk = known ? previous.nextChunk() : TreeIndex.NO_CHUNK;
        if (size > 0) {
            try (var open = file.openForReading()) {
                if (!cloned(open)) {
                    reader.read(open, size, chunk -> {
                        punchBefore(chunk.offset(), size);
                        chunk.sendChanges(previousChunk == chunk.offset() ? takeDigests() : new byte[0], sink);
                        next.addChunk(chunk.offset(), chunk.digests());
                    });
                }
            }
        }
        punchBefore(TreeIndex.NO_CHUNK, size);
        next.endFile();
    }

    private boolean cloned(FileHandle file) throws IOException {
        if (cloner.isEmpty()) {
            return false;
        }
        while (previousChunk != TreeIndex.NO_CHUNK) {
            takeDigests();
        }
        sink.markChanged();
        return cloner.get().cloneFrom(file);
    }

    /** Clears the chunks that had data and are now holes. */
    private void punchBefore(long offset, long size) throws IOException {
        while (previousChunk < offset) {
            if (previousChunk < size) {
                sink.punch(previousChunk, (int) Math.min(FileChunk.BYTES, size - previousChunk));
            }
            takeDigests();
        }
    }

    private byte[] takeDigests() throws IOException {
        var digests = previous.digests();
        previousChunk = previous.nextChunk();
        return digests;
    }
}
