package io.moorage.codec.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.Charsets;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BOMInputStream;

/** Decodes user-written files: UTF-8, or UTF-16 or UTF-32 with a byte order mark, with any line endings. */
public final class UserText {
    public static final int BYTES_MAX = 128 << 20;

    private static final String MARK = "\uFEFF";

    /** A line without surrounding whitespace, numbered from 1. */
    public record Line(int number, String text) {}

    private UserText() {}

    /** Reads a file as {@link #read(InputStream)} does. */
    public static String read(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return read(in);
        }
    }

    /**
     * Returns the text with LF line endings and without byte order marks.
     *
     * @throws InvalidTextException if the input is not text in a supported encoding
     */
    public static String read(InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(BYTES_MAX + 1);
        if (bytes.length > BYTES_MAX) {
            throw new IOException("The file is larger than %d MiB.".formatted(BYTES_MAX >> 20));
        }
        // Bytes that cannot be decoded become NUL, so one search finds the position of either error.
        var text = normalize(IOUtils.toString(reader(new ByteArrayInputStream(bytes), "\0")));
        if (text.indexOf('\0') >= 0) {
            throw errorAt(
                    text,
                    text.indexOf('\0'),
                    "the text is not valid UTF-8 or has a NUL character; save the file as UTF-8");
        }
        return text;
    }

    /** Like {@link #read(Path)}, for text that is only searched: bytes that cannot be decoded become U+FFFD. */
    public static String decode(byte[] bytes) throws IOException {
        return normalize(IOUtils.toString(reader(new ByteArrayInputStream(bytes))));
    }

    /** Returns the text after the byte order mark. Bytes that cannot be decoded become U+FFFD. */
    public static Reader reader(InputStream in) throws IOException {
        return reader(in, "\uFFFD");
    }

    private static Reader reader(InputStream in, String replacement) throws IOException {
        var marked = BOMInputStream.builder()
                .setInputStream(in)
                .setByteOrderMarks(
                        ByteOrderMark.UTF_8,
                        ByteOrderMark.UTF_16LE,
                        ByteOrderMark.UTF_16BE,
                        ByteOrderMark.UTF_32LE,
                        ByteOrderMark.UTF_32BE)
                .get();
        var decoder = Charsets.toCharset(marked.getBOMCharsetName(), StandardCharsets.UTF_8)
                .newDecoder();
        return new InputStreamReader(
                marked, decoder.onMalformedInput(CodingErrorAction.REPLACE).replaceWith(replacement));
    }

    /** Returns decoded text with LF line endings and without byte order marks. */
    public static String normalize(String text) {
        // Concatenated files have a mark at the start of each part.
        return text.replaceAll("\r\r\n|\r\n?", "\n").replaceAll("(?md)^" + MARK + "+", "");
    }

    /** Returns the lines that are neither blank nor comments. */
    public static List<Line> lines(String text) {
        var all = text.lines().toList();
        return IntStream.range(0, all.size())
                .mapToObj(i -> new Line(i + 1, strip(all.get(i))))
                .filter(line -> isContent(line.text()))
                .toList();
    }

    /** Returns whether a stripped line is neither empty nor a comment ({@code #}, {@code //} or {@code ;}). */
    public static boolean isContent(String line) {
        return !line.isEmpty() && Stream.of("#", "//", ";").noneMatch(line::startsWith);
    }

    /** Removes surrounding whitespace, including the no-break and zero-width spaces of pasted text. */
    public static String strip(String text) {
        int start = 0;
        while (start < text.length() && isSpace(text.charAt(start))) {
            start++;
        }
        return stripTrailing(text.substring(start));
    }

    /** The same, only at the end. */
    public static String stripTrailing(String text) {
        int end = text.length();
        while (end > 0 && isSpace(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(0, end);
    }

    private static boolean isSpace(char c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == '\u200B';
    }

    private static InvalidTextException errorAt(String text, int offset, String cause) {
        int line = 1 + (int) text.chars().limit(offset).filter(c -> c == '\n').count();
        return new InvalidTextException(line, offset - text.lastIndexOf('\n', offset - 1), cause);
    }
}
