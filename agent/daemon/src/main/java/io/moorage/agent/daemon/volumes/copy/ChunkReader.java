package io.moorage.agent.daemon.volumes.copy;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.crypto.SecretKey;

/** Reads and digests the chunks of a file on several threads, and delivers them in order. Not usable after a failure. */
final class ChunkReader implements AutoCloseable {
    private static final int THREADS = Math.min(8, Runtime.getRuntime().availableProcessors());
    private static final int CHUNKS_MAX = 4 * THREADS;
    private static final int SEEK_DATA = 3;

    private final ExecutorService threads = Executors.newFixedThreadPool(
            THREADS, Thread.ofPlatform().daemon().name("volume-reader").factory());
    private final List<FileChunk> buffers = new ArrayList<>();
    private final ArrayDeque<Future<FileChunk>> pending = new ArrayDeque<>();
    private final SecretKey key;

    /** Receives a chunk, which is valid only during the call. */
    interface ChunkVisitor {
        void visit(FileChunk chunk) throws IOException;
    }

    ChunkReader(SecretKey key) {
        this.key = key;
    }

    /** Visits the chunks below {@code size}. It may omit those that are holes. */
    void read(FileHandle file, long size, ChunkVisitor visitor) throws IOException {
        if (size <= FileChunk.BYTES) {
            visitor.visit(buffer(0).read(file, 0, size));
            return;
        }
        try {
            long count = 0;
            for (long at = nextData(file, 0);
                    at < size;
                    at = nextData(file, at + Math.min(FileChunk.BYTES, size - at))) {
                if (pending.size() == CHUNKS_MAX) {
                    visitor.visit(take());
                }
                long start = at - at % FileChunk.BYTES;
                var buffer = buffer((int) (count++ % CHUNKS_MAX));
                pending.add(threads.submit(() -> buffer.read(file, start, size)));
                at = start;
            }
            while (!pending.isEmpty()) {
                visitor.visit(take());
            }
        } catch (IOException | RuntimeException e) {
            threads.close(); // No thread may use the descriptor after the caller has closed it.
            throw e;
        }
    }

    private static long nextData(FileHandle file, long from) throws IOException {
        long found = FileCalls.lseek(file.descriptor(), from, SEEK_DATA);
        return FileCalls.failedWith(found, FileCalls.ENXIO) ? Long.MAX_VALUE : file.check(found, "read");
    }

    private FileChunk buffer(int number) {
        if (number == buffers.size()) {
            buffers.add(new FileChunk(key));
        }
        return buffers.get(number);
    }

    private FileChunk take() throws IOException {
        FileCalls.checkInterrupt();
        try {
            return pending.remove().get();
        } catch (InterruptedException e) {
            throw FileCalls.interrupted();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        }
    }

    @Override
    public void close() {
        threads.close();
        buffers.forEach(FileChunk::close);
    }
}
