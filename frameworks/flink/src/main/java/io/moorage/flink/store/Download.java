package io.moorage.flink.store;

import java.io.IOException;
import java.io.InputStream;
import org.apache.flink.core.fs.FSDataInputStream;
import org.apache.flink.util.IOUtils;

/** Reads a file from any position, and continues after a broken connection. */
final class Download extends FSDataInputStream {
    /** Reading this much is cheaper than a new request. */
    private static final int SKIP_BYTES_MAX = 1 << 20;

    private static final int ATTEMPTS_MAX = 5;

    private final StoreDirectory directory;
    private final String path;
    private volatile InputStream body;
    private volatile boolean closed;
    private long position;

    Download(StoreDirectory directory, String path) throws IOException {
        this.directory = directory;
        this.path = path;
        body = directory.open(path, 0);
    }

    @Override
    public void seek(long target) throws IOException {
        if (target >= position && target - position <= SKIP_BYTES_MAX) {
            readNBytes((int) (target - position));
        }
        if (target != position) {
            position = target;
            reopen();
        }
    }

    @Override
    public long getPos() {
        return position;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                int count = body.read(target, offset, length);
                position += Math.max(0, count);
                return count;
            } catch (IOException e) {
                if (closed || attempt == ATTEMPTS_MAX) {
                    throw e;
                }
                reopen();
            }
        }
    }

    private void reopen() throws IOException {
        IOUtils.closeQuietly(body);
        body = directory.open(path, position);
    }

    @Override
    public void close() {
        closed = true;
        IOUtils.closeQuietly(body);
    }
}
