package io.moorage.api.bundle;

import io.moorage.api.Experimental;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/**
 * The checksum of a task's tar file of outputs. The agent appends it as one block after the end of the archive, where tar ignores it,
 * so it stays with the file wherever that is copied. The block has the text {@code moorage-crc32c}, a space, the CRC-32C of all
 * earlier bytes in eight hexadecimal digits, and zeros. Files from earlier releases have no such block.
 */
@Experimental
public final class OutputChecksum {
    private static final int BLOCK_BYTES = 512;
    private static final int BUFFER_BYTES = 128 << 10;
    private static final String PREFIX = "moorage-crc32c ";

    private OutputChecksum() {}

    /** Copies a tar file and appends its checksum. Returns false, with an incomplete copy, if the file exceeds the limit. */
    public static boolean copy(InputStream tar, OutputStream out, long bytesMax) throws IOException {
        var checksum = new CRC32C();
        var buffer = new byte[BUFFER_BYTES];
        long left = bytesMax - BLOCK_BYTES;
        for (int count; (count = tar.readNBytes(buffer, 0, buffer.length)) > 0; ) {
            left -= count;
            if (left < 0) {
                return false;
            }
            checksum.update(buffer, 0, count);
            out.write(buffer, 0, count);
        }
        out.write(block(checksum));
        return true;
    }

    /** Returns the tar file without its checksum. A read at its end throws an {@link IOException} if the checksum differs. */
    public static InputStream verifying(InputStream file) {
        return new Verifier(file);
    }

    private static byte[] block(CRC32C checksum) {
        var text = PREFIX + HexFormat.of().toHexDigits((int) checksum.getValue());
        return Arrays.copyOf(text.getBytes(StandardCharsets.US_ASCII), BLOCK_BYTES);
    }

    /** Holds back one block, because any may be the last. */
    private static final class Verifier extends InputStream {
        private final InputStream file;
        private final CRC32C checksum = new CRC32C();
        private final byte[] buffer = new byte[BUFFER_BYTES];
        private int position;
        private int released;
        private int filled;
        private boolean ended;
        private boolean damaged;

        Verifier(InputStream file) {
            this.file = file;
        }

        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (position == released && !ended) {
                fill();
            }
            if (damaged) {
                throw new IOException(
                        "the outputs are damaged: their checksum differs from the one that the task's agent computed");
            }
            if (position == released) {
                return -1;
            }
            int count = Math.min(length, released - position);
            System.arraycopy(buffer, position, target, offset, count);
            position += count;
            return count;
        }

        private void fill() throws IOException {
            filled -= released;
            System.arraycopy(buffer, released, buffer, 0, filled);
            position = 0;
            released = 0;
            filled += file.readNBytes(buffer, filled, buffer.length - filled);
            ended = filled < buffer.length;
            released = Math.max(0, filled - BLOCK_BYTES);
            checksum.update(buffer, 0, released);
            if (ended
                    && new String(buffer, released, filled - released, StandardCharsets.US_ASCII).startsWith(PREFIX)) {
                damaged = !Arrays.equals(buffer, released, filled, block(checksum), 0, BLOCK_BYTES);
            } else if (ended) {
                released = filled;
            }
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
