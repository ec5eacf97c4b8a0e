package io.moorage.codec.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decodes user-written files: UTF-8, or UTF-16 or UTF-32 with a byte order mark, with any line endings. */
public final class UserText {
    public static final int BYTES_MAX = 128 << 20;

    private static final String MARK = "\uFEFF";

    /** UTF-32 comes first, because its little-endian mark starts with that of UTF-16. */
    private static final List<Charset> MARKED = List.of(
            Charset.forName("UTF-32LE"),
            Charset.forName("UTF-32BE"),
            StandardCharsets.UTF_16LE,
            StandardCharsets.UTF_16BE);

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
            throw new IOException("The file is larger than %d MB.".formatted(BYTES_MAX >> 20));
        }
        var charset = charset(bytes);
        var decoded = new String(bytes, charset);
        // Strict decoding needs twice the memory, so it runs only if a byte may have been replaced.
        if (decoded.contains("\uFFFD")) {
            var valid = CharBuffer.allocate(decoded.length());
            if (charset.newDecoder().decode(ByteBuffer.wrap(bytes), valid, true).isError()) {
                var start = withoutNul(normalize(valid.flip().toString()));
                throw errorAt(
                        start, start.length(), "the text is not valid %s; save the file as UTF-8".formatted(charset));
            }
        }
        return withoutNul(normalize(decoded));
    }

    /** Returns the encoding that the byte order mark names, or else UTF-8. */
    public static Charset charset(byte[] start) {
        return MARKED.stream()
                .filter(marked -> startsWith(start, MARK.getBytes(marked)))
                .findFirst()
                .orElse(StandardCharsets.UTF_8);
    }

    private static String withoutNul(String text) {
        if (text.indexOf('\0') >= 0) {
            throw errorAt(text, text.indexOf('\0'), "found a NUL character; save the file as UTF-8 text");
        }
        return text;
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

    private static boolean startsWith(byte[] bytes, byte[] prefix) {
        return bytes.length >= prefix.length && Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length);
    }

    private static InvalidTextException errorAt(String text, int offset, String cause) {
        int line = 1 + (int) text.chars().limit(offset).filter(c -> c == '\n').count();
        return new InvalidTextException(line, offset - text.lastIndexOf('\n', offset - 1), cause);
    }
}
