package io.moorage.master.stores;

import io.moorage.api.store.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/** An object of a store from an offset to its end, read in ranges. Blocks. */
final class ObjectStream extends InputStream {
    private final ObjectStore store;
    private final String key;
    private final int rangeBytes;
    private long next;
    private boolean last;
    private InputStream range = InputStream.nullInputStream();

    /** Reads the first range, so that a missing object fails before a response has begun. */
    ObjectStream(ObjectStore store, String key, long offset, int rangeBytes) throws IOException {
        this.store = store;
        this.key = key;
        this.rangeBytes = rangeBytes;
        next = offset;
        readRange();
    }

    private void readRange() throws IOException {
        var bytes = store.read(key, next, rangeBytes);
        next += bytes.length;
        last = bytes.length < rangeBytes;
        range = new ByteArrayInputStream(bytes);
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (range.available() == 0 && !last) {
            readRange();
        }
        return range.read(target, offset, length);
    }
}
