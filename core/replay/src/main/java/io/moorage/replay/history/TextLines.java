package io.moorage.replay.history;

import io.moorage.codec.text.UserText;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/**
 * The lines of a history or trace, which is gzipped if its name ends with {@code .gz}. A small gzip file can expand to
 * gigabytes, so reading fails with an {@link IOException} as soon as the text exceeds a limit.
 */
public final class TextLines implements Closeable {
    /** A year of one service's use takes about a tenth of this. */
    public static final int LINE_CHARS_MAX = 8 << 20;

    private static final int LINES_MAX = 20_000_000;

    /** A replay needs more than this for each task. A full heap would spend minutes collecting garbage before it fails. */
    private static final int HEAP_BYTES_PER_LINE = 500;

    private final BufferedReader reader;
    private final long heapBytes;
    private long neededBytes;
    private int number;

    TextLines(Reader text, long charsMax, long heapBytes) {
        this.heapBytes = heapBytes;
        reader = new BufferedReader(new FilterReader(text) {
            private long chars;
            private int lineChars;

            @Override
            public int read(char[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                for (int i = offset; i < offset + count; i++) {
                    lineChars = buffer[i] == '\n' || buffer[i] == '\r' ? 0 : lineChars + 1;
                    if (lineChars > LINE_CHARS_MAX) {
                        throw new IOException("line %d is longer than the limit of %d MiB"
                                .formatted(number + 1, LINE_CHARS_MAX >> 20));
                    }
                }
                chars += count;
                if (chars > charsMax) {
                    throw new IOException("it has more than the limit of %d MiB of text".formatted(charsMax >> 20));
                }
                return count;
            }
        });
    }

    public static TextLines open(Path file, long charsMax) throws IOException {
        var raw = Files.newInputStream(file);
        try {
            var in = file.toString().toLowerCase(Locale.ROOT).endsWith(".gz") ? new GZIPInputStream(raw) : raw;
            return new TextLines(
                    UserText.reader(in), charsMax, Runtime.getRuntime().maxMemory());
        } catch (IOException e) {
            raw.close();
            throw e;
        }
    }

    /** Returns the next line, without its ending. */
    public Optional<String> next() throws IOException {
        var line = reader.readLine();
        if (line != null && ++number > LINES_MAX) {
            throw new IOException("it has more than the limit of %d lines".formatted(LINES_MAX));
        }
        neededBytes += line == null || line.isBlank() ? 0 : HEAP_BYTES_PER_LINE + line.length();
        if (neededBytes > heapBytes) {
            throw new IOException(
                    "its records exceed Java's memory limit of %d MiB; raise it, such as with MOOR_JAVA_OPTS=-Xmx8g"
                            .formatted(heapBytes >> 20));
        }
        return Optional.ofNullable(line);
    }

    /** Returns the number of the line that was read last, from 1. */
    public int number() {
        return number;
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
