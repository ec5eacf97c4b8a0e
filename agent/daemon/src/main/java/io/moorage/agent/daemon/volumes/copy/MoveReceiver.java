package io.moorage.agent.daemon.volumes.copy;

import com.sun.jna.Memory;
import io.moorage.link.volume.MoveProtocol;
import io.moorage.link.volume.NamedVolume;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/** The target's side of one attempt to move a volume. It does not trust the stream. */
public final class MoveReceiver {
    private final CRC32C checksum = new CRC32C();
    private final byte[] buffer = new byte[FileChunk.BYTES];

    /** A native call would copy the whole of a heap buffer for each small write. */
    private final ByteBuffer direct;

    private final DataInputStream in;
    private final TreeWriter writer;
    private final LongConsumer progress;
    private long totalBytes;

    private MoveReceiver(InputStream stream, TreeWriter writer, ByteBuffer direct, LongConsumer progress) {
        this.in = new DataInputStream(new CheckedInputStream(stream, checksum));
        this.writer = writer;
        this.direct = direct;
        this.progress = progress;
    }

    /**
     * Fills an empty directory, and returns once the last pass is complete and durable. Blocks; interruptible. After a failure, the
     * caller deletes the directory.
     *
     * @param progress receives the bytes received so far, after every write
     */
    public static void receive(MoveConnector connector, NamedVolume order, Path directory, LongConsumer progress)
            throws IOException {
        try (var connection = connector.connect(order, MoveProtocol.Side.TARGET)) {
            try (var writer = new TreeWriter(directory);
                    var memory = new Memory(FileChunk.BYTES)) {
                writer.requireEmpty();
                new MoveReceiver(connection.input(), writer, memory.getByteBuffer(0, FileChunk.BYTES), progress)
                        .receivePasses(connection.output());
            } catch (IOException e) {
                connection.fail("the target failed: " + e.getMessage());
                throw e;
            }
        }
    }

    private void receivePasses(OutputStream confirmations) throws IOException {
        int version = in.readInt();
        if (version != ChangeEncoder.VERSION) {
            throw new IOException(
                    "the source sends format %d, but this agent reads format %d; upgrade both agents to one version"
                            .formatted(version, ChangeEncoder.VERSION));
        }
        int kind;
        do {
            kind = applyPass();
            long expected = checksum.getValue();
            if (in.readLong() != expected) {
                throw new IOException("the stream was damaged in transit");
            }
            writer.sync();
            confirmations.write(kind);
            confirmations.flush();
        } while (kind != ChangeEncoder.LAST_PASS);
    }

    /** Returns the code that ended the pass. */
    private int applyPass() throws IOException {
        while (true) {
            int code = in.readByte();
            switch (code) {
                case ChangeEncoder.BEGIN -> writer.begin(unprivileged(TreeEntry.readFrom(in)));
                case ChangeEncoder.END -> writer.end();
                case ChangeEncoder.REMOVE -> writer.remove(TreeEntry.readText(in));
                case ChangeEncoder.WRITE -> write(in.readLong(), TreeEntry.readLength(in, FileChunk.BYTES));
                case ChangeEncoder.PUNCH -> writer.punch(in.readLong(), TreeEntry.readLength(in, FileChunk.BYTES));
                case ChangeEncoder.PASS_AHEAD, ChangeEncoder.LAST_PASS -> {
                    return code;
                }
                default -> throw new IOException("the stream has the unknown change " + code);
            }
        }
    }

    /** On this host, the owner of a set-ID program may be root or another tenant. */
    private static TreeEntry unprivileged(TreeEntry entry) {
        return entry.type() == TreeEntry.FileType.DIRECTORY
                ? entry
                : new TreeEntry(
                        entry.type(),
                        entry.name(),
                        entry.size(),
                        entry.target(),
                        entry.metadata().withoutSetId());
    }

    private void write(long offset, int length) throws IOException {
        in.readFully(buffer, 0, length);
        writer.write(offset, direct.clear().put(buffer, 0, length).flip());
        totalBytes += length;
        progress.accept(totalBytes);
    }
}
