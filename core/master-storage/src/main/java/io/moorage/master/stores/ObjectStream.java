package io.moorage.master.stores;

import io.moorage.api.store.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/** An object of a store from an offset, up to a length or to its end, read in ranges. Blocks. */
public final class ObjectStream extends InputStream {
    /** A remote store is slow to respond to each read. Smaller reads are cheaper to collect. */
    private static final int REMOTE_READ_BYTES = 1 << 20;

    private static final int LOCAL_READ_BYTES = 256 << 10;

    private final ObjectStore store;
    private final String key;
    private final int rangeBytes;
    private long next;
    private long left;
    private boolean last;
    private InputStream range = InputStream.nullInputStream();

    /** Reads the first range, so that a missing object fails before a response has begun. */
    public ObjectStream(ObjectStore store, String key, long offset, long lengthMax) throws IOException {
        this.store = store;
        this.key = key;
        rangeBytes = store.scheme().equals("file") ? LOCAL_READ_BYTES : REMOTE_READ_BYTES;
        left = lengthMax;
        next = offset;
        readRange();
    }

    private void readRange() throws IOException {
        var bytes = store.read(key, next, (int) Math.min(left, rangeBytes));
        left -= bytes.length;
        next += bytes.length;
        last = bytes.length < rangeBytes || left == 0;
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
