package io.moorage.agent.daemon.volumes.copy;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * What a sink holds after one pass: its entries in sorted, depth-first order, with the digests of their data. It is written once and
 * then read once, in a file without a name that takes a thousandth of the data's size and about 100 bytes for each entry.
 */
final class TreeIndex implements AutoCloseable {
    static final long NO_CHUNK = Long.MAX_VALUE;
    private static final int BUFFER_BYTES = 64 << 10;

    private final FileChannel file;
    private final DataOutputStream out;
    private final DataInputStream in;

    TreeIndex(Path directory) throws IOException {
        file = FileChannel.open(
                Files.createTempFile(directory, ".index", ""),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES));
        in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(file), BUFFER_BYTES));
    }

    void add(TreeEntry entry) throws IOException {
        out.writeBoolean(true);
        entry.writeTo(out);
    }

    void endDirectory() throws IOException {
        out.writeBoolean(false);
    }

    void addChunk(long offset, byte[] digests) throws IOException {
        out.writeLong(offset);
        out.writeInt(digests.length);
        out.write(digests);
    }

    void endFile() throws IOException {
        out.writeLong(NO_CHUNK);
    }

    void rewind() throws IOException {
        out.flush();
        file.position(0);
    }

    /** Returns the next entry of the current directory. Its content must be read or skipped next. */
    Optional<TreeEntry> nextEntry() throws IOException {
        return in.readBoolean() ? Optional.of(TreeEntry.readFrom(in)) : Optional.empty();
    }

    /** Returns {@link #NO_CHUNK}, or the offset of the current file's next chunk, whose digests must be read next. */
    long nextChunk() throws IOException {
        return in.readLong();
    }

    byte[] digests() throws IOException {
        var digests = new byte[in.readInt()];
        in.readFully(digests);
        return digests;
    }

    void skipContent(TreeEntry entry) throws IOException {
        if (entry.type() == TreeEntry.FileType.DIRECTORY) {
            for (var child = nextEntry(); child.isPresent(); child = nextEntry()) {
                skipContent(child.get());
            }
        } else if (entry.type() == TreeEntry.FileType.FILE) {
            while (nextChunk() != NO_CHUNK) {
                digests();
            }
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
