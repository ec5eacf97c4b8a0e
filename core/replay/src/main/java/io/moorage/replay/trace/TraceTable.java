package io.moorage.replay.trace;

import io.moorage.cli.client.FailedException;
import io.moorage.replay.history.TextLines;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A reader of CSV files that have a header. It detects gzip, a byte order mark, the separator and decimal commas, and skips
 * empty lines and any title above the header.
 */
public final class TraceTable {
    static final int CHARS_MAX = 256 << 20;
    static final int ROWS_MAX = 5_000_000;

    private static final int TITLE_LINES_MAX = 1000;
    private static final int HEADER_LINES_MAX = 20;
    private static final Pattern NUMBER = Pattern.compile("\\+?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d+)?");
    private static final Pattern GROUPED = Pattern.compile("[1-9]\\d{0,2}([.,]\\d{3}){1,4}");
    private static final Pattern SPACES = Pattern.compile("\\s+");
    private static final int QUOTED_CHARS_MAX = 40;

    /** The names of the columns in lower case, and the reader of the records below them. */
    private record Header(List<String> names, CsvRecords records) {}

    private TraceTable() {}

    /** Returns the rows, of which there is at least one. The required {@code columns} hold numbers. */
    public static List<Row> read(Path file, String... columns) {
        var required = List.of(columns);
        try (var lines = TextLines.open(file, CHARS_MAX)) {
            var header = header(file, lines, required);
            var rows = rows(file, lines, header);
            if (hasDecimalCommas(rows, required, header.records().separator())) {
                rows.replaceAll(row -> new Row(file, row.line(), row.header(), row.cells(), true));
            }
            Totals.find(rows, required).ifPresent(row -> {
                throw invalid(
                        file, "Line %d is a row of totals, which is not a part of a trace.".formatted(row.line()));
            });
            return rows;
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** Returns the names of all columns of a file that has the given one. */
    static List<String> columns(Path file, String column) {
        try (var lines = TextLines.open(file, CHARS_MAX)) {
            return header(file, lines, List.of(column)).names();
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** A title may have a stray quote, so each line also counts as the start of a record. */
    private static Header header(Path file, TextLines lines, List<String> columns) throws IOException {
        var candidates = new ArrayList<CsvRecords>();
        for (var line = lines.next(); line.isPresent() && lines.number() <= TITLE_LINES_MAX; line = lines.next()) {
            candidates.removeIf(open -> open.firstLine() + HEADER_LINES_MAX <= lines.number());
            ",;\t|".chars().forEach(separator -> candidates.add(new CsvRecords((char) separator)));
            var text = line.get().toLowerCase(Locale.ROOT);
            for (var records : List.copyOf(candidates)) {
                try {
                    var names = records.add(text, lines.number());
                    if (names.filter(found -> found.containsAll(columns)).isPresent()) {
                        return new Header(distinct(file, names.get(), columns), records);
                    }
                    names.ifPresent(title -> candidates.remove(records));
                } catch (IOException strayQuote) {
                    candidates.remove(records);
                }
            }
        }
        throw invalid(
                file,
                "It has no header with the columns %s in its first %d lines."
                        .formatted(String.join(", ", columns), TITLE_LINES_MAX));
    }

    private static List<String> distinct(Path file, List<String> header, List<String> columns) {
        for (var column : columns) {
            if (header.indexOf(column) != header.lastIndexOf(column)) {
                throw invalid(file, "The header has two columns '%s'.".formatted(column));
            }
        }
        return header;
    }

    private static List<Row> rows(Path file, TextLines lines, Header header) throws IOException {
        var rows = new ArrayList<Row>();
        var records = header.records();
        for (var line = lines.next(); line.isPresent(); line = lines.next()) {
            var cells = records.add(line.get(), lines.number()).orElse(List.of());
            if (cells.stream().allMatch(String::isEmpty)) {
                continue;
            }
            if (cells.stream().skip(header.names().size()).anyMatch(cell -> !cell.isEmpty())) {
                throw invalid(
                        file, "Line %d has more values than the header has columns.".formatted(records.firstLine()));
            }
            if (rows.size() == ROWS_MAX) {
                throw invalid(file, "It has more than the limit of %d rows.".formatted(ROWS_MAX));
            }
            rows.add(new Row(file, records.firstLine(), header.names(), cells, false));
        }
        records.end();
        if (rows.isEmpty()) {
            throw invalid(file, "It has no rows below the header.");
        }
        return rows;
    }

    /** A number such as 1,500 decides only beside semicolons, which spreadsheets write where the comma is decimal. */
    private static boolean hasDecimalCommas(List<Row> rows, List<String> columns, char separator) {
        var grouped = GROUPED.asMatchPredicate();
        return anyNumber(rows, columns, ",", number -> separator == ';' || !grouped.test(number))
                && !anyNumber(rows, columns, ".", grouped.negate());
    }

    private static boolean anyNumber(List<Row> rows, List<String> columns, String mark, Predicate<String> test) {
        return rows.stream()
                .flatMap(row -> columns.stream().map(row::cell))
                .filter(cell -> cell.contains(mark))
                .flatMap(SPACES::splitAsStream)
                .anyMatch(number -> number.contains(mark) && test.test(number));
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
    public record Row(Path file, int line, List<String> header, List<String> cells, boolean decimalComma) {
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

        /** Returns NaN unless the text is a number in the file's spelling. */
        double value(String text) {
            var number = text.replace(',', '.');
            return text.length() <= QUOTED_CHARS_MAX
                            && !text.contains(decimalComma ? "." : ",")
                            && NUMBER.matcher(number).matches()
                    ? Double.parseDouble(number)
                    : Double.NaN;
        }

        private double parse(String column, String text, double min, double max) {
            double value = value(text);
            if (value >= min && value <= max) {
                return value;
            }
            throw invalid(
                    file,
                    "Line %d: '%s' must be a number from %s to %s, with a decimal %s and no grouping; got '%s'."
                            .formatted(
                                    line,
                                    column,
                                    plain(min),
                                    plain(max),
                                    decimalComma ? "comma" : "point",
                                    text.substring(0, Math.min(text.length(), QUOTED_CHARS_MAX))));
        }

        private static String plain(double number) {
            return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
        }
    }
}
