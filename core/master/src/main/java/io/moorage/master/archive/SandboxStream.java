package io.moorage.master.archive;

import io.moorage.link.ToMaster;
import java.io.IOException;
import java.io.InputStream;

/** A range of a task's file, read in chunks. It fails if the range is trimmed or cut meanwhile. */
final class SandboxStream extends InputStream {
    private final Source source;
    private final long end;
    private long position;
    private long chunkOffset;
    private byte[] chunk;

    /** Reads one file of one sandbox. Blocks. */
    interface Source {
        ToMaster.FileContent read(long offset) throws IOException;
    }

    /** Starts at the first byte of {@code first}. */
    SandboxStream(Source source, ToMaster.FileContent first, long end) {
        this.source = source;
        this.end = end;
        position = first.offset();
        chunkOffset = position;
        chunk = first.data().toBytes();
    }

    long position() {
        return position;
    }

    /** Moves forward without reading. */
    void seek(long offset) {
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
        if (position >= chunkOffset + chunk.length) {
            var next = source.read(position);
            if (!next.error().isEmpty()
                    || next.offset() != position
                    || next.data().length() == 0) {
                throw new IOException("a file changed during its upload. " + next.error());
            }
            chunkOffset = position;
            chunk = next.data().toBytes();
        }
        int count = (int) Math.min(length, Math.min(end, chunkOffset + chunk.length) - position);
        System.arraycopy(chunk, (int) (position - chunkOffset), target, offset, count);
        position += count;
        return count;
    }
}
