package io.moorage.agent.daemon.volumes.copy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/** Passes an entry on only once it, or something below it, turns out to have changed. */
final class LazySink implements TreeSink {
    private final ArrayDeque<TreeEntry> withheld = new ArrayDeque<>();
    private final TreeSink sink;
    private long changedBytes;

    LazySink(TreeSink sink) {
        this.sink = sink;
    }

    /** Returns the size of all changes so far, with one page for each entry. */
    long changedBytes() {
        return changedBytes;
    }

    void markChanged() throws IOException {
        while (!withheld.isEmpty()) {
            sink.begin(withheld.removeFirst());
            changedBytes += FileChunk.PAGE_BYTES;
        }
    }

    @Override
    public void begin(TreeEntry entry) {
        withheld.addLast(entry);
    }

    @Override
    public void end() throws IOException {
        if (withheld.pollLast() == null) {
            sink.end();
        }
    }

    @Override
    public void remove(String name) throws IOException {
        markChanged();
        sink.remove(name);
    }

    @Override
    public void write(long offset, ByteBuffer data) throws IOException {
        markChanged();
        changedBytes += data.remaining();
        sink.write(offset, data);
    }

    @Override
    public void punch(long offset, int length) throws IOException {
        markChanged();
        sink.punch(offset, length);
    }
}
