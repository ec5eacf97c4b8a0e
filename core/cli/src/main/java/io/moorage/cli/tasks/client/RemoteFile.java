package io.moorage.cli.tasks.client;

import io.moorage.cli.client.FilePart;
import io.moorage.endpoints.TrimNotice;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Enumeration;

/** A sandbox file that is read in parts, and that may grow or be trimmed between them. */
@FunctionalInterface
public interface RemoteFile {
    int PART_BYTES = 256 << 10;

    FilePart read(long offset, int length);

    /** The offset of the last lines; 0 if the file has fewer. */
    default long offsetOfLast(int lines) {
        long size = read(0, 0).size();
        if (lines == 0) {
            return size;
        }
        int missing = lines;
        // The last byte belongs to the last line even if it is a newline.
        for (long end = size - 1; end > 0; end -= PART_BYTES) {
            long from = Math.max(0, end - PART_BYTES);
            var part = read(from, (int) (end - from));
            var bytes = part.data().toBytes();
            for (int i = Math.clamp(end - part.offset(), 0, bytes.length) - 1; i >= 0; i--) {
                if (bytes[i] == '\n' && --missing == 0) {
                    return part.offset() + i + 1;
                }
            }
            if (part.offset() > from) {
                break;
            }
        }
        return 0;
    }

    /** Streams from an offset to the file's current end, with a notice in place of trimmed output. */
    @SuppressWarnings("JdkObsolete") // SequenceInputStream takes only an Enumeration.
    default InputStream from(long start) {
        return new SequenceInputStream(new Enumeration<InputStream>() {
            private long offset = start;
            private long end = Long.MAX_VALUE;
            private boolean midLine;

            @Override
            public boolean hasMoreElements() {
                return offset < end;
            }

            @Override
            public InputStream nextElement() {
                var part = read(offset, (int) Math.min(PART_BYTES, end - offset));
                var notice = TrimNotice.of(part.offset() - offset, midLine);
                var bytes = part.data().toBytes();
                offset = part.offset() + bytes.length;
                end = bytes.length == 0 ? offset : Math.min(end, part.size());
                midLine = bytes.length > 0 && bytes[bytes.length - 1] != '\n';
                return new SequenceInputStream(new ByteArrayInputStream(notice), new ByteArrayInputStream(bytes));
            }
        }) {
            @Override
            public void close() {
                // Nothing is open, and the inherited method would fetch all remaining parts.
            }
        };
    }
}
