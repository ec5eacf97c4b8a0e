package io.moorage.repositories;

import java.util.stream.Collectors;

/** Turns text that others have written into short lines without control characters. */
final class Sentences {
    private static final int ERROR_LINES = 3;

    private Sentences() {}

    static String line(String text, int lengthMax) {
        var line = text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Z}]+", " ").strip();
        return line.codePointCount(0, line.length()) <= lengthMax
                ? line
                : line.substring(0, line.offsetByCodePoints(0, lengthMax - 3)) + "...";
    }

    /** Returns a title with its author. */
    static String credit(String title, String author) {
        return "%s (%s)".formatted(line(title, 100), line(author, 50));
    }

    /** Returns the end of a program's error output. */
    static String lastLines(String output) {
        var lines = output.lines().filter(one -> !one.isBlank()).distinct().toList();
        return line(lines.stream().skip(Math.max(0, lines.size() - ERROR_LINES)).collect(Collectors.joining(" ")), 400);
    }
}
