package io.moorage.master.files;

import io.moorage.link.ToMaster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the lines of a log, up to its size at the first read. A carriage return also ends a line. Blocks. */
final class LogLines {
    /** A longer line is split between two characters. */
    static final int LINE_BYTES_MAX = 128 << 10;

    private static final int CONTINUATION_BYTES_MAX = 3;

    /** Reads from an offset, or from the next one that still exists. */
    interface Source {
        ToMaster.FileContent read(long offset) throws IOException;
    }

    /** A line without its line break, which {@code end} includes. */
    record Line(long offset, long end, String text) {}

    private final Source source;
    private final Consumer<String> warnings;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private byte[] chunk = new byte[0];
    private int used;
    private long offset;
    private long size = Long.MAX_VALUE;

    LogLines(Source source, long offset, Consumer<String> warnings) {
        this.source = source;
        this.offset = offset;
        this.warnings = warnings;
    }

    Optional<Line> next() throws IOException {
        line.reset();
        long start = offset;
        while (fill()) {
            if (line.size() == 0) {
                start = offset;
            } else if (offset != start + line.size()) {
                break; // Output is missing here.
            }
            int from = used;
            while (used < chunk.length && !endsBefore(chunk[used], line.size() + used - from)) {
                used++;
            }
            line.write(chunk, from, used - from);
            offset += used - from;
            if (used < chunk.length) {
                boolean carriageReturn = skip('\r');
                if (!skip('\n') && !carriageReturn) {
                    warnings.accept("Lines of over %d KiB were searched in parts.".formatted(LINE_BYTES_MAX >> 10));
                }
                return line(start, offset);
            }
        }
        return line.size() == 0 ? Optional.empty() : line(start, start + line.size());
    }

    private Optional<Line> line(long start, long end) {
        return Optional.of(new Line(start, end, line.toString(StandardCharsets.UTF_8)));
    }

    private static boolean endsBefore(byte next, int length) {
        return next == '\n'
                || next == '\r'
                || length >= LINE_BYTES_MAX + ((next & 0xC0) == 0x80 ? CONTINUATION_BYTES_MAX : 0);
    }

    private boolean skip(char expected) throws IOException {
        if (!fill() || chunk[used] != expected) {
            return false;
        }
        used++;
        offset++;
        return true;
    }

    /** Returns whether a byte is available. */
    private boolean fill() throws IOException {
        if (used == chunk.length && offset < size) {
            var content = source.read(offset);
            if (content.offset() > offset) {
                warnings.accept("%d bytes were trimmed, and cannot be read from an archive."
                        .formatted(content.offset() - offset));
                offset = content.offset();
            }
            size = Math.min(size, content.size());
            chunk = Arrays.copyOf(
                    content.data().toBytes(),
                    Math.clamp(size - offset, 0, content.data().length()));
            used = 0;
        }
        return used < chunk.length;
    }
}
