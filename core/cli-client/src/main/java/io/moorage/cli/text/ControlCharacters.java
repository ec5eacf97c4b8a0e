package io.moorage.cli.text;

import java.util.regex.Pattern;

/** Escapes the characters with which users' text could control a terminal or reorder a line. */
public final class ControlCharacters {
    private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}&&[^\\n\\t]]");

    private static final Pattern STYLE = Pattern.compile("\\e\\[[0-9;]{0,40}m");

    private ControlCharacters() {}

    /** Escapes in JSON notation, so that JSON output keeps its meaning. Tabs and line feeds are kept. */
    public static String escape(String text) {
        return UNSAFE.matcher(text.replace("\r\n", "\n"))
                .replaceAll(found -> "\\\\u%04X".formatted((int) found.group().charAt(0)));
    }

    /** Keeps the sequences that select colors and styles, and resets them at the end. */
    public static String escapeExceptStyles(String line) {
        var pieces = STYLE.splitWithDelimiters(line, -1);
        var text = new StringBuilder();
        for (int i = 0; i < pieces.length; i++) {
            text.append(i % 2 == 0 ? escape(pieces[i]) : pieces[i]);
        }
        return text + (pieces.length > 1 ? "\u001b[0m" : "");
    }

    /** Also escapes tabs and line feeds, so that the text cannot add a line to the output. */
    public static String escapeLine(String text) {
        return escape(text).replace("\n", "\\n").replace("\t", "\\t");
    }
}
