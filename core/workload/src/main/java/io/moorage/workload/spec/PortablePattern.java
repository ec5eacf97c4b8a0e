package io.moorage.workload.spec;

import java.util.regex.Pattern;

/** The regular expressions that mean the same in Java, which constraints use, and in RE2, which the master uses. */
final class PortablePattern {
    /** The master accepts programs of up to 100 instructions. */
    private static final int SIZE_MAX = 90;

    private static final String ESCAPE = "\\\\[dDwW\\p{Punct}]";
    private static final String CLASS = "\\[\\^?(?:" + ESCAPE + "|[\\w.:/ -])++\\]";
    private static final String ATOM = "(?:" + ESCAPE + "|" + CLASS + "|[\\w.:/@=, -])";

    /** One atom or parenthesis with its quantifier, or an operator. Counted repeats of groups can be very large. */
    private static final Pattern TOKEN = Pattern.compile(ATOM
            + "(?:(?:[*+?]|\\{(?:\\d{1,2},)?(?<repeats>\\d{1,2}),?\\})\\??)?|\\)(?:[*+?]\\??)?|\\((?:\\?:)?|[|^$]");

    private PortablePattern() {}

    /** Returns whether a valid Java expression is portable and small enough. It rejects some that are. */
    static boolean is(String regex) {
        var token = TOKEN.matcher(regex);
        int size = 0;
        for (int at = 0; at < regex.length(); at = token.end()) {
            if (size > SIZE_MAX || !token.region(at, regex.length()).lookingAt()) {
                return false;
            }
            var repeats = token.group("repeats");
            size += repeats == null ? Math.min(token.end() - at, 3) : 2 * Integer.parseInt(repeats) + 2;
        }
        return size <= SIZE_MAX;
    }

    /** Returns an expression that matches only the text. */
    static String quote(String text) {
        return text.replaceAll("[\\p{Punct}&&[^_-]]", "\\\\$0");
    }
}
