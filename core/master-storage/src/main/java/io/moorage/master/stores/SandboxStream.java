package io.moorage.master.stores;

import io.moorage.master.transfers.FileRange;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;

/** A part of a task's file, read in ranges. It fails if the part is trimmed or cut meanwhile. Blocks. */
public final class SandboxStream extends InputStream {
    private final Source source;
    private final long end;
    private long position;
    private FileRange range;

    /** Reads one file of one sandbox. Blocks. */
    public interface Source {
        FileRange read(long offset) throws IOException;
    }

    /** Starts at the first byte of {@code first}. */
    public SandboxStream(Source source, FileRange first, long end) {
        this.source = source;
        this.end = end;
        position = first.head().offset();
        range = first;
    }

    /** Waits for a read of a sandbox. */
    public static <T> T await(Future<T> read) throws IOException {
        try {
            return read.toCompletionStage().toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the master is stopping");
        }
    }

    public long position() {
        return position;
    }

    /** Moves forward without requesting the bytes in between. */
    public void seek(long offset) throws IOException {
        if (offset < range.end()) {
            range.bytes().skipNBytes(offset - position);
        }
        position = Math.max(position, offset);
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (position >= end) {
            return -1;
        }
        if (position >= range.end()) {
            range.close();
            range = source.read(position);
            if (!range.head().error().isEmpty() || range.head().offset() != position || range.length() == 0) {
                throw new IOException(
                        "a file changed during its upload. " + range.head().error());
            }
        }
        int count = range.bytes().read(target, offset, (int) Math.min(length, Math.min(end, range.end()) - position));
        position += count;
        return count;
    }

    @Override
    public void close() {
        range.close();
    }
}
