package io.moorage.agent.runtime.fetch;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** A stream that fails instead of taking more than its limit. */
final class LimitedOutput extends FilterOutputStream {
    private final long limit;
    private long written;

    LimitedOutput(OutputStream out, long limit) {
        super(out);
        this.limit = limit;
    }

    @Override
    public void write(int next) throws IOException {
        write(new byte[] {(byte) next}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        written += length;
        if (written > limit) {
            throw new IOException("received more than the expected %d bytes".formatted(limit));
        }
        out.write(bytes, offset, length);
    }
}
