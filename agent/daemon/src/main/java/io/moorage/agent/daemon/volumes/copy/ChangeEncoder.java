package io.moorage.agent.daemon.volumes.copy;

import io.moorage.link.volume.MoveProtocol;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** Writes the stream of a move: a version, and then passes, each of which ends with a checksum of everything before. */
final class ChangeEncoder implements TreeSink {
    static final int VERSION = 1;
    static final int BEGIN = 1;
    static final int END = 2;
    static final int REMOVE = 3;
    static final int WRITE = 4;
    static final int PUNCH = 5;

    // The target responds to these two with the same byte once the pass is durable.
    static final int PASS_AHEAD = 6;
    static final int LAST_PASS = 7;

    private final CRC32C checksum = new CRC32C();
    private final byte[] buffer = new byte[FileChunk.BYTES];
    private final DataOutputStream out;
    private final LongConsumer progress;
    private long totalBytes;

    ChangeEncoder(OutputStream stream, LongConsumer progress) throws IOException {
        this.progress = progress;
        out = new DataOutputStream(
                new CheckedOutputStream(new BufferedOutputStream(stream, MoveProtocol.PAYLOAD_BYTES_MAX), checksum));
        out.writeInt(VERSION);
    }

    @Override
    public void begin(TreeEntry entry) throws IOException {
        out.writeByte(BEGIN);
        entry.writeTo(out);
    }

    @Override
    public void end() throws IOException {
        out.writeByte(END);
    }

    @Override
    public void remove(String name) throws IOException {
        out.writeByte(REMOVE);
        TreeEntry.writeText(out, name);
    }

    @Override
    public void write(long offset, ByteBuffer data) throws IOException {
        int length = data.remaining();
        data.get(buffer, 0, length);
        out.writeByte(WRITE);
        out.writeLong(offset);
        out.writeInt(length);
        out.write(buffer, 0, length);
        totalBytes += length;
        progress.accept(totalBytes);
    }

    @Override
    public void punch(long offset, int length) throws IOException {
        out.writeByte(PUNCH);
        out.writeLong(offset);
        out.writeInt(length);
    }

    void endPass(int kind) throws IOException {
        out.writeByte(kind);
        out.writeLong(checksum.getValue());
        out.flush();
    }
}
