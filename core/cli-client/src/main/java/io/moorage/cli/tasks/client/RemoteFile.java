package io.moorage.cli.tasks.client;

import io.moorage.cli.client.FilePart;
import io.moorage.cli.client.FileStream;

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

    /** Requests the bytes from an offset up to {@code end}. Fewer may come. */
    default FileStream open(long offset, long end) {
        return FileStream.of(read(offset, (int) Math.min(PART_BYTES, end - offset)));
    }

    /** Streams from an offset to the file's current end, with a notice in place of trimmed output. */
    default RemoteFileStream from(long start) {
        return new RemoteFileStream(this, start);
    }
}
