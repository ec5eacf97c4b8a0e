package io.moorage.workload.diff;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;

/** The lines that differ between two texts, with two unchanged lines around each change. */
final class LineDiff {
    private static final int CONTEXT_LINES = 2;

    /** Longer texts are only counted. */
    static final int LINES_MAX = 20_000;

    /**
     * Aligning two ranges costs the product of their lengths. Once the texts of one comparison have used this much, all of one
     * range is shown as replaced by all of the other.
     */
    private long cellsLeft = 4_000_000;

    /** Returns lines that start with "- ", "+ " or two spaces, and "..." in place of the omitted ones. */
    List<String> of(String before, String after) {
        if (before.lines().count() > LINES_MAX || after.lines().count() > LINES_MAX) {
            return List.of("(%d lines -> %d lines)"
                    .formatted(before.lines().count(), after.lines().count()));
        }
        var all = compare(lines(before), lines(after));
        var shown = new ArrayList<String>();
        for (int i = 0; i < all.size(); i++) {
            var near = all.subList(Math.max(0, i - CONTEXT_LINES), Math.min(all.size(), i + CONTEXT_LINES + 1));
            if (near.stream().anyMatch(line -> !line.startsWith(" "))) {
                shown.add(all.get(i));
            } else if (shown.isEmpty() || !shown.getLast().equals("...")) {
                shown.add("...");
            }
        }
        return before.endsWith("\n") == after.endsWith("\n") || before.isEmpty() || after.isEmpty()
                ? shown
                : Stream.concat(
                                shown.stream(),
                                Stream.of(after.endsWith("\n") ? "+ (final line break)" : "- (final line break)"))
                        .toList();
    }

    /** A carriage return stays visible, because it may be the only change. */
    private static List<String> lines(String text) {
        return text.replace("\r", "\\r").lines().toList();
    }

    /** Returns every line of both sides, aligned by a longest common subsequence. */
    List<String> compare(List<String> before, List<String> after) {
        int shorter = Math.min(before.size(), after.size());
        int head = 0;
        while (head < shorter && before.get(head).equals(after.get(head))) {
            head++;
        }
        int tail = 0;
        while (head + tail < shorter
                && before.reversed().get(tail).equals(after.reversed().get(tail))) {
            tail++;
        }
        var lines = new ArrayList<String>();
        before.subList(0, head).forEach(line -> lines.add("  " + line));
        align(before.subList(head, before.size() - tail), after.subList(head, after.size() - tail), lines);
        before.subList(before.size() - tail, before.size()).forEach(line -> lines.add("  " + line));
        return lines;
    }

    private void align(List<String> before, List<String> after, List<String> lines) {
        int i = 0;
        int j = 0;
        long cells = (long) before.size() * after.size();
        if (cells <= cellsLeft) {
            cellsLeft -= cells;
            var common = commonLengths(before, after);
            while (i < before.size() && j < after.size()) {
                if (before.get(i).equals(after.get(j))) {
                    lines.add("  " + before.get(i++));
                    j++;
                } else {
                    lines.add(common[i + 1][j] >= common[i][j + 1] ? "- " + before.get(i++) : "+ " + after.get(j++));
                }
            }
        }
        before.subList(i, before.size()).forEach(line -> lines.add("- " + line));
        after.subList(j, after.size()).forEach(line -> lines.add("+ " + line));
    }

    /** Returns the length of the longest common subsequence of each pair of suffixes. */
    private static int[][] commonLengths(List<String> before, List<String> after) {
        // Numbers stand for the lines, so that a cell costs the same however long they are.
        var numbers = new HashMap<String, Integer>();
        after.forEach(line -> numbers.putIfAbsent(line, numbers.size()));
        int[] later =
                after.stream().mapToInt(line -> numbers.getOrDefault(line, -1)).toArray();
        var common = new int[before.size() + 1][after.size() + 1];
        for (int i = before.size() - 1; i >= 0; i--) {
            int line = numbers.getOrDefault(before.get(i), -1);
            for (int j = later.length - 1; j >= 0; j--) {
                common[i][j] =
                        line == later[j] ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
            }
        }
        return common;
    }
}
