package io.moorage.master.bundles;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * The entries of an untrusted tar archive, plain or gzip. The library alone would keep headers of any size in memory, and take
 * a truncated archive for a complete one.
 */
final class TarStream implements AutoCloseable {
    /** For the names and attributes of one entry, and for the padding after the last. */
    static final int HEADER_BYTES_MAX = 256 << 10;

    static final int ATTRIBUTES_MAX = 256;

    private static final int BUFFER_BYTES = 64 << 10;

    private final Allowance source;
    private final TarArchiveInputStream tar;

    TarStream(InputStream archive) throws IOException {
        var in = new BufferedInputStream(archive, BUFFER_BYTES) {
            @Override
            public void close() {
                // The caller still has to respond to the sender.
            }
        };
        in.mark(2);
        boolean gzip = (in.read() | (in.read() << 8)) == GZIPInputStream.GZIP_MAGIC;
        in.reset();
        source = new Allowance(gzip ? new GZIPInputStream(in, BUFFER_BYTES) : in);
        tar = new TarArchiveInputStream(source, TarConstants.DEFAULT_RCDSIZE, StandardCharsets.UTF_8.name());
    }

    /** Returns the next entry. The content of the previous one must have been read. */
    Optional<TarArchiveEntry> next() throws IOException {
        source.left = HEADER_BYTES_MAX;
        var entry = tar.getNextEntry();
        if (source.ended) {
            throw new EOFException();
        }
        if (entry == null) {
            source.transferTo(OutputStream.nullOutputStream()); // This verifies the checksum of gzip.
            return Optional.empty();
        }
        if (!entry.isCheckSumOK()) {
            throw new IOException("a header has a wrong checksum");
        }
        // Global attributes add up over the whole archive.
        var attributes = entry.getExtraPaxHeaders().entrySet();
        long characters = attributes.stream()
                .mapToLong(one -> (long) one.getKey().length() + one.getValue().length())
                .sum();
        if (attributes.size() > ATTRIBUTES_MAX || characters > HEADER_BYTES_MAX) {
            throw new IOException("an entry has too many attributes");
        }
        source.left = Long.MAX_VALUE;
        return Optional.of(entry);
    }

    /** Returns the next bytes of the current entry, of which {@code left} remain. */
    byte[] read(long left) throws IOException {
        var bytes = tar.readNBytes((int) Math.min(left, BUFFER_BYTES));
        if (bytes.length == 0) {
            throw new EOFException();
        }
        return bytes;
    }

    @Override
    public void close() throws IOException {
        source.in.close();
    }

    private static final class Allowance extends InputStream {
        final InputStream in;
        long left;
        boolean ended;

        Allowance(InputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int count = in.read(target, offset, length);
            ended |= count < 0;
            left -= Math.max(0, count);
            if (left < 0) {
                throw new IOException("a header or the padding exceeds %d bytes".formatted(HEADER_BYTES_MAX));
            }
            return count;
        }
    }
}
