package io.moorage.replay.trace;

import io.moorage.cli.client.FailedException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * A reader of CSV files that have a header and one record per line. It detects gzip, a byte order mark and the separator,
 * and skips empty lines and any title above the header.
 */
public final class TraceTable {
    public static final int BYTES_MAX = 256 << 20;

    private static final Pattern NUMBER = Pattern.compile("\\+?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d+)?");
    private static final Pattern TOTAL = Pattern.compile("(?i)(grand |sub)?(total|sum)s?:?");
    private static final int QUOTED_CHARS_MAX = 40;

    private TraceTable() {}

    /** Returns the rows, of which there is at least one. */
    public static List<Row> read(Path file, String... columns) {
        var lines = text(file).lines().toList();
        for (int line = 0; line < lines.size(); line++) {
            for (char separator : ",;\t|".toCharArray()) {
                var header = cells(lines.get(line).toLowerCase(Locale.ROOT), separator);
                if (header.containsAll(List.of(columns))) {
                    for (var column : columns) {
                        if (header.indexOf(column) != header.lastIndexOf(column)) {
                            throw invalid(file, "The header has two columns '%s'.".formatted(column));
                        }
                    }
                    return rows(file, lines, line, header, separator);
                }
            }
        }
        throw invalid(file, "It has no header with the columns %s.".formatted(String.join(", ", columns)));
    }

    private static List<Row> rows(Path file, List<String> lines, int headerLine, List<String> header, char separator) {
        var rows = new ArrayList<Row>();
        for (int line = headerLine + 1; line < lines.size(); line++) {
            var cells = cells(lines.get(line), separator);
            if (cells.stream().allMatch(String::isEmpty)) {
                continue;
            }
            if (cells.stream().skip(header.size()).anyMatch(cell -> !cell.isEmpty())) {
                throw invalid(file, "Line %d has more values than the header has columns.".formatted(line + 1));
            }
            if (TOTAL.matcher(cells.getFirst()).matches()) {
                throw invalid(file, "Line %d is a row of totals, which is not a part of a trace.".formatted(line + 1));
            }
            rows.add(new Row(file, line + 1, header, cells));
        }
        if (rows.isEmpty()) {
            throw invalid(file, "It has no rows below the header.");
        }
        return rows;
    }

    private static List<String> cells(String line, char separator) {
        var cells = new ArrayList<String>();
        var cell = new StringBuilder();
        boolean quoted = false;
        for (int i = 0; i < line.length(); i++) {
            char next = line.charAt(i);
            if (next == '"') {
                quoted = !quoted;
            } else if (next == separator && !quoted) {
                cells.add(cell.toString().strip());
                cell.setLength(0);
            } else {
                cell.append(next == '\u00a0' ? ' ' : next);
            }
        }
        cells.add(cell.toString().strip());
        return cells;
    }

    /** Returns the text of a file, which may be gzipped. */
    public static String text(Path file) {
        try (var raw = new BufferedInputStream(Files.newInputStream(file))) {
            raw.mark(2);
            boolean gzipped = (raw.read() | raw.read() << 8) == GZIPInputStream.GZIP_MAGIC;
            raw.reset();
            byte[] bytes;
            try (InputStream in = gzipped ? new GZIPInputStream(raw) : raw) {
                bytes = in.readNBytes(BYTES_MAX + 1);
            }
            if (bytes.length > BYTES_MAX) {
                throw invalid(file, "It holds more than %d MiB of text.".formatted(BYTES_MAX >> 20));
            }
            boolean utf16 = bytes.length > 1 && (bytes[0] & 0xfe) == 0xfe;
            return new String(bytes, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).replace("\ufeff", "");
        } catch (NoSuchFileException e) {
            throw invalid(file, "The file does not exist.");
        } catch (IOException e) {
            throw invalid(
                    file,
                    "Reading failed: %s."
                            .formatted(Objects.requireNonNullElse(e.getMessage(), "the file is truncated")));
        }
    }

    public static FailedException invalid(Path file, String cause) {
        return FailedException.usage(
                "Cannot read trace '%s'.".formatted(file), cause, "Run 'moor bench savings --help' for the format.");
    }

    /** One record, whose accessors reject a value with its line and column. */
    public record Row(Path file, int line, List<String> header, List<String> cells) {
        public double number(String column, double min, double max) {
            return parse(column, cell(column), min, max);
        }

        /** Returns the numbers of a cell, which are separated by spaces. */
        public List<Double> numbers(String column, double min, double max) {
            return Arrays.stream(cell(column).split("\\s+", -1))
                    .map(text -> parse(column, text, min, max))
                    .toList();
        }

        /** Returns whether the file has the column, and this row a value in it. */
        public boolean has(String column) {
            return header.contains(column) && !cell(column).isEmpty();
        }

        private String cell(String column) {
            int index = header.indexOf(column);
            return index < cells.size() ? cells.get(index) : "";
        }

        private double parse(String column, String text, double min, double max) {
            double value =
                    text.length() <= QUOTED_CHARS_MAX && NUMBER.matcher(text).matches()
                            ? Double.parseDouble(text)
                            : Double.NaN;
            if (value >= min && value <= max) {
                return value;
            }
            throw invalid(
                    file,
                    "Line %d: '%s' must be a number from %s to %s, with a decimal point and no grouping; got '%s'."
                            .formatted(
                                    line,
                                    column,
                                    plain(min),
                                    plain(max),
                                    text.substring(0, Math.min(text.length(), QUOTED_CHARS_MAX))));
        }

        private static String plain(double number) {
            return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
        }
    }
}
