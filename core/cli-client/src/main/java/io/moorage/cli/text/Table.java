package io.moorage.cli.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Columns as wide as their widest cell; numbers stand to the right. */
public final class Table {
    private static final String GAP = "   ";

    /** A wider cell shifts the rest of its row. Otherwise one huge cell would multiply the size of the table. */
    private static final int WIDTH_MAX = 200;

    private static final Pattern SPACES = Pattern.compile("\\s+");
    private static final Pattern NUMBER = Pattern.compile("-|[0-9]+(\\.[0-9]+)?");

    private final List<String> titles;
    private final List<List<String>> rows = new ArrayList<>();

    public Table(String... titles) {
        this.titles = List.of(titles);
    }

    public Table row(String... cells) {
        if (cells.length != titles.size()) {
            throw new IllegalArgumentException(
                    "A row of %d cells in a table of %d columns.".formatted(cells.length, titles.size()));
        }
        rows.add(Arrays.stream(cells)
                .map(cell -> cell.isEmpty() ? "-" : SPACES.matcher(cell).replaceAll(" "))
                .map(ControlCharacters::escape)
                .toList());
        return this;
    }

    public boolean isEmpty() {
        return rows.isEmpty();
    }

    @Override
    public String toString() {
        var lines = new ArrayList<List<String>>();
        lines.add(titles);
        lines.addAll(rows);
        var widths = IntStream.range(0, titles.size()).map(this::width).toArray();
        var numeric = IntStream.range(0, titles.size()).mapToObj(this::numeric).toList();
        var text = new StringBuilder();
        for (List<String> line : lines) {
            var one = new StringBuilder();
            for (int column = 0; column < titles.size(); column++) {
                String cell = line.get(column);
                String padding = " ".repeat(Math.max(0, widths[column] - cell.length()));
                one.append(column == 0 ? "" : GAP).append(numeric.get(column) ? padding + cell : cell + padding);
            }
            text.append(one.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }

    private int width(int column) {
        int width = titles.get(column).length();
        for (List<String> row : rows) {
            width = Math.max(width, row.get(column).length());
        }
        return Math.min(width, WIDTH_MAX);
    }

    private boolean numeric(int column) {
        return rows.stream().allMatch(row -> NUMBER.matcher(row.get(column)).matches())
                && rows.stream().anyMatch(row -> !row.get(column).equals("-"));
    }
}
