package io.moorage.cli.workdir;

import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.List;

/** A range of the encoded entries of a bundle. It reads their files as it goes, and fails if one has another size than was listed. */
final class SegmentStream extends InputStream {
    private final Iterator<LocalEntry> entries;
    private long skip;
    private long left;
    private InputStream current = InputStream.nullInputStream();

    SegmentStream(List<LocalEntry> entries, long offset, long length) {
        this.entries = entries.iterator();
        skip = offset;
        left = length;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        while (left > 0) {
            int count = current.read(target, offset, (int) Math.min(length, left));
            if (count >= 0) {
                left -= count;
                return count;
            }
            openNext();
        }
        return -1;
    }

    private void openNext() throws IOException {
        current.close();
        while (entries.hasNext()) {
            var entry = entries.next();
            if (skip < entry.bytes()) {
                current = entry.open(skip);
                skip = 0;
                return;
            }
            skip -= entry.bytes();
        }
        throw new IOException("a file changed while it was being read");
    }

    @Override
    public void close() throws IOException {
        current.close();
    }
}
