package io.moorage.replay.trace;

import io.moorage.cli.client.FailedException;
import io.moorage.replay.history.TextLines;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;

/** A reader of comma-separated files that start with a header. It skips empty rows. */
public final class TraceTable {
    static final int CHARS_MAX = 256 << 20;
    static final int ROWS_MAX = 5_000_000;

    /** Empty lines stay records, so that the parser's line number is where the next record starts. */
    private static final CSVFormat FORMAT =
            CSVFormat.RFC4180.builder().setIgnoreSurroundingSpaces(true).get();

    private static final Pattern TOTAL = Pattern.compile("(?i)(grand |sub)?(total|sum)s?:?");
    private static final Pattern NUMBER = Pattern.compile("\\+?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d+)?");
    private static final int QUOTED_CHARS_MAX = 40;

    private TraceTable() {}

    /** Returns the rows, of which there is at least one. The required {@code columns} hold numbers. */
    public static List<Row> read(Path file, String... columns) {
        var rows = new ArrayList<Row>();
        List<String> header = List.of();
        long line = 1;
        try (var parser = CSVParser.parse(text(file), FORMAT)) {
            for (var record : parser) {
                var cells = record.stream()
                        .map(cell -> cell.replace('\u00a0', ' ').strip())
                        .toList();
                if (cells.stream().anyMatch(cell -> !cell.isEmpty())) {
                    if (header.isEmpty()) {
                        header = header(file, line, cells, List.of(columns));
                    } else {
                        rows.add(checked(new Row(file, (int) line, header, cells), rows.size()));
                    }
                }
                line = parser.getCurrentLineNumber() + 1;
            }
        } catch (UncheckedIOException strayQuote) {
            throw invalid(
                    file,
                    "Line %d has a quote that is not closed right before a comma or the end of a line."
                            .formatted(line));
        } catch (IOException e) {
            throw unreadable(file, e);
        }
        if (rows.isEmpty()) {
            throw invalid(file, "It has no rows below a header.");
        }
        return rows;
    }

    private static String text(Path file) throws IOException {
        var text = new StringBuilder();
        try (var lines = TextLines.open(file, CHARS_MAX)) {
            for (var line = lines.next(); line.isPresent(); line = lines.next()) {
                text.append(line.get()).append('\n');
            }
        }
        return text.toString();
    }

    /** Returns the names of the columns in lower case. */
    private static List<String> header(Path file, long line, List<String> cells, List<String> required) {
        var names = cells.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
        for (var column : required) {
            if (!names.contains(column)) {
                throw invalid(
                        file,
                        "Line %d has no column '%s'; got '%s'. The file must be UTF-8, have commas between its values, and start with a header, not a title."
                                .formatted(line, column, quote(String.join(",", cells))));
            }
            if (names.indexOf(column) != names.lastIndexOf(column)) {
                throw invalid(file, "The header has two columns '%s'.".formatted(column));
            }
        }
        return names;
    }

    private static Row checked(Row row, int rowsAbove) {
        if (row.cells().stream().skip(row.header().size()).anyMatch(cell -> !cell.isEmpty())) {
            throw invalid(row.file(), "Line %d has more values than the header has columns.".formatted(row.line()));
        }
        if (TOTAL.matcher(row.cells().getFirst()).matches()) {
            throw invalid(
                    row.file(),
                    "Line %d is a row of totals. Delete it, or rename it if it is a task.".formatted(row.line()));
        }
        if (rowsAbove == ROWS_MAX) {
            throw invalid(row.file(), "It has more than the limit of %d rows.".formatted(ROWS_MAX));
        }
        return row;
    }

    private static String quote(String text) {
        return text.substring(0, Math.min(text.length(), QUOTED_CHARS_MAX)).replaceAll("\\p{Cntrl}", " ");
    }

    static FailedException unreadable(Path file, IOException cause) {
        return invalid(
                file,
                cause instanceof NoSuchFileException
                        ? "The file does not exist."
                        : "Reading failed: %s."
                                .formatted(Objects.requireNonNullElse(cause.getMessage(), "the file is truncated")));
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

        String cell(String column) {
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
                            .formatted(line, column, plain(min), plain(max), quote(text)));
        }

        private static String plain(double number) {
            return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
        }
    }
}
