package io.moorage.replay.trace;

import io.moorage.replay.trace.TraceTable.Row;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells a spreadsheet's row of totals from a job that is named {@code sum} or {@code total}, by its numbers. */
final class Totals {
    private static final Pattern LABEL = Pattern.compile("(?i)(grand |sub)?(total|sum)s?:?");

    /** Allows for rounding. */
    private static final double TOLERANCE = 0.001;

    /** This many equal sums are no coincidence, even if another column has a mean or a maximum. */
    private static final int CONVINCING_SUMS = 3;

    private final List<String> columns;
    private final double[] sums;
    private int rows;

    private Totals(List<String> columns) {
        this.columns = columns;
        sums = new double[columns.size()];
    }

    /** Returns the first row that has such a label, and sums up the rows above it or below it, or lacks a number. */
    static Optional<Row> find(List<Row> rows, List<String> columns) {
        return rows.stream().anyMatch(Totals::hasLabel)
                ? new Totals(columns).search(rows).or(() -> new Totals(columns).search(rows.reversed()))
                : Optional.empty();
    }

    private static boolean hasLabel(Row row) {
        return LABEL.matcher(row.cells().getFirst()).matches();
    }

    private Optional<Row> search(List<Row> all) {
        for (var row : all) {
            if (hasLabel(row) && isTotal(row)) {
                return Optional.of(row);
            }
            for (int i = 0; i < sums.length; i++) {
                sums[i] += row.value(row.cell(columns.get(i)));
            }
            rows++;
        }
        return Optional.empty();
    }

    private boolean isTotal(Row row) {
        int equal = 0;
        int positive = 0;
        for (int i = 0; i < sums.length; i++) {
            var cell = row.cell(columns.get(i));
            if (cell.isEmpty() || LABEL.matcher(cell).matches()) {
                return true;
            }
            boolean same = Math.abs(row.value(cell) - sums[i]) <= sums[i] * TOLERANCE;
            equal += same ? 1 : 0;
            positive += same && sums[i] > 0 ? 1 : 0;
        }
        // Two equal jobs are common, so the sum of one row counts only with a label such as "Total".
        boolean sumsUp = rows > 1
                || (rows == 1 && Character.isUpperCase(row.cells().getFirst().charAt(0)));
        return sumsUp && (equal == sums.length || positive >= CONVINCING_SUMS);
    }
}
