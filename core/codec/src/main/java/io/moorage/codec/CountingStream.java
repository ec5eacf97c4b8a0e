package io.moorage.codec;

import java.io.IOException;
import java.io.OutputStream;

/** Counts the bytes that it passes on, and fails beyond a limit. */
final class CountingStream extends OutputStream {
    private final OutputStream target;
    private final long bytesMax;
    private long count;

    CountingStream(OutputStream target, long bytesMax) {
        this.target = target;
        this.bytesMax = bytesMax;
    }

    long count() {
        return count;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        count += length;
        if (count > bytesMax) {
            throw new IOException("The encoding exceeds %d bytes.".formatted(bytesMax));
        }
        target.write(bytes, offset, length);
    }
}
