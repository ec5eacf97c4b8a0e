package io.moorage.agent.daemon.volumes.copy;

import com.sun.jna.Memory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import javax.crypto.SecretKey;

/** A reusable buffer for a part of a file. The digests describe exactly the bytes that are sent, however the file changes meanwhile. */
final class FileChunk implements AutoCloseable {
    static final int BYTES = 512 << 10;

    /** The unit of comparison. */
    static final int BLOCK_BYTES = 16 << 10;

    /** The unit of holes. */
    static final int PAGE_BYTES = 4 << 10;

    private static final ByteBuffer ZEROS = ByteBuffer.allocate(PAGE_BYTES);

    private final Memory memory = new Memory(BYTES);
    private final ByteBuffer data = memory.getByteBuffer(0, BYTES);
    private final BlockDigest digest;
    private byte[] digests = {};
    private long offset;
    private int length;

    FileChunk(SecretKey key) {
        digest = new BlockDigest(key);
    }

    /** Reads the chunk at an offset. What a file has lost since it had {@code size} reads as zeros. */
    FileChunk read(FileHandle file, long start, long size) throws IOException {
        offset = start;
        length = (int) Math.min(BYTES, size - start);
        for (long done = 0; done < length; ) {
            long count = file.check(
                    FileCalls.pread(file.descriptor(), memory.share(done), length - done, start + done), "read");
            if (count == 0) {
                memory.setMemory(done, length - done, (byte) 0);
                break;
            }
            done += count;
        }
        digests = new byte[Math.ceilDiv(length, BLOCK_BYTES) * BlockDigest.BYTES];
        for (int at = 0; at < length; at += BLOCK_BYTES) {
            digest.compute(data.slice(at, Math.min(BLOCK_BYTES, length - at)), at / BLOCK_BYTES, digests);
        }
        return this;
    }

    long offset() {
        return offset;
    }

    byte[] digests() {
        return digests;
    }

    /** Sends the blocks whose digests differ from {@code previous}. The sink has holes where that has none. */
    void sendChanges(byte[] previous, TreeSink sink) throws IOException {
        if (Arrays.equals(previous, digests)) {
            return;
        }
        for (int start = 0; start < length; ) {
            var action = actionAt(start, previous);
            int end = start;
            do {
                end = Math.min(length, end + PAGE_BYTES);
            } while (end < length && actionAt(end, previous) == action);
            switch (action) {
                case WRITE -> sink.write(offset + start, data.slice(start, end - start));
                case PUNCH -> sink.punch(offset + start, end - start);
                case KEEP -> {}
            }
            start = end;
        }
    }

    private enum Action {
        KEEP,
        WRITE,
        PUNCH
    }

    private Action actionAt(int page, byte[] previous) {
        int from = page / BLOCK_BYTES * BlockDigest.BYTES;
        int to = from + BlockDigest.BYTES;
        boolean known = to <= previous.length;
        if (known && Arrays.equals(previous, from, to, digests, from, to)) {
            return Action.KEEP;
        }
        int bytes = Math.min(PAGE_BYTES, length - page);
        if (!data.slice(page, bytes).equals(ZEROS.slice(0, bytes))) {
            return Action.WRITE;
        }
        return known ? Action.PUNCH : Action.KEEP;
    }

    @Override
    public void close() {
        memory.close();
    }
}
