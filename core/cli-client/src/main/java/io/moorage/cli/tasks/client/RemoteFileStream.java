package io.moorage.cli.tasks.client;

import io.moorage.cli.client.FileStream;
import io.moorage.endpoints.TrimNotice;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;

/** A sandbox file up to the size that it had at the start. After a broken connection it continues where it was, unless the file has changed. */
public final class RemoteFileStream extends InputStream {
    /** After a break, this much is read again and compared. */
    private static final int OVERLAP_BYTES = 1_024;

    private static final int ATTEMPTS_WITHOUT_PROGRESS_MAX = 5;

    private final RemoteFile file;
    private final long end;
    private final byte[] recent = new byte[OVERLAP_BYTES];
    private int recentBytes;
    private long position;
    private InputStream notice = InputStream.nullInputStream();
    private InputStream current;
    private Optional<IOException> lastBreak = Optional.empty();

    /** Reads the first part, which is all of a small file. */
    RemoteFileStream(RemoteFile file, long start) {
        this.file = file;
        var first = file.read(start, RemoteFile.PART_BYTES);
        position = start;
        skipTrimmed(first.offset());
        end = first.data().length() == 0 ? position : first.size();
        current = FileStream.of(first).data();
    }

    /** Returns the number of bytes that are still to come. */
    public long remaining() {
        return Math.max(0, end - position);
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        lastBreak = Optional.empty();
        boolean compared = false;
        for (int attempt = 0; attempt < ATTEMPTS_WITHOUT_PROGRESS_MAX; attempt++) {
            if (notice.available() > 0) {
                return notice.read(target, offset, length);
            }
            if (position >= end) {
                return -1;
            }
            try {
                int count = current.read(target, offset, (int) Math.min(length, end - position));
                if (count >= 0) {
                    remember(target, offset, count);
                    return count;
                }
            } catch (IOException broken) {
                lastBreak = Optional.of(broken);
                compared = false;
            }
            // A source that gives pieces may have only the overlap, so the next piece goes without.
            compared = reopen(compared ? 0 : recentBytes);
        }
        throw new IOException(lastBreak
                .map(broken -> "the connection breaks again and again: " + broken.getMessage())
                .orElse("the file became shorter while it was being read"));
    }

    private void remember(byte[] bytes, int offset, int count) {
        int added = Math.min(count, OVERLAP_BYTES);
        System.arraycopy(recent, added, recent, 0, OVERLAP_BYTES - added);
        System.arraycopy(bytes, offset + count - added, recent, OVERLAP_BYTES - added, added);
        recentBytes = Math.min(OVERLAP_BYTES, recentBytes + added);
        position += count;
    }

    /** Returns whether some of the overlap has arrived. */
    private boolean reopen(int overlap) throws IOException {
        close();
        var next = file.open(position - overlap, end);
        current = next.data();
        var repeated = new byte[Math.clamp(position - next.offset(), 0, overlap)];
        int count;
        try {
            count = current.readNBytes(repeated, 0, repeated.length);
        } catch (IOException broken) {
            lastBreak = Optional.of(broken);
            close();
            return false;
        }
        int from = OVERLAP_BYTES - repeated.length;
        if (!Arrays.equals(repeated, 0, count, recent, from, from + count)) {
            throw new IOException("the file changed while it was being read");
        }
        skipTrimmed(next.offset());
        return count > 0;
    }

    private void skipTrimmed(long offset) {
        if (offset > position) {
            notice = new ByteArrayInputStream(
                    TrimNotice.of(offset - position, recentBytes > 0 && recent[OVERLAP_BYTES - 1] != '\n'));
            position = offset;
            recentBytes = 0;
        }
    }

    @Override
    public void close() {
        try {
            current.close();
        } catch (IOException ignored) {
            // Nothing more is needed from this connection.
        }
        current = InputStream.nullInputStream();
    }
}
