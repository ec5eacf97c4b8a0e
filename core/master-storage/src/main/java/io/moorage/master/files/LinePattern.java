package io.moorage.master.files;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Optional;

/** A user's regular expression for log lines. It is compiled in bounded memory, and matches in linear time. */
final class LinePattern {
    static final int EXCERPT_CHARS_MAX = 2_000;

    private static final int LENGTH_MAX = 500;
    private static final int SIZE_MAX = 1_000;

    /** Group 1 is present if the repetition may contain others. */
    private static final Pattern REPETITION = Pattern.compile("(\\)|\\\\E)?\\{(?:\\d+,)?(\\d+),?\\}");

    private static final java.util.regex.Pattern ESCAPE =
            java.util.regex.Pattern.compile("\\e(?:\\[[0-?]*+[ -/]*+[@-~]|\\][^\\a\\e]*+(?:\\a|\\e\\\\))");
    private static final java.util.regex.Pattern CONTROL =
            java.util.regex.Pattern.compile("[\\p{Cc}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}\\p{Cs}&&[^\\t]]");

    private final Pattern pattern;

    LinePattern(String regex, boolean ignoreCase) {
        if (regex.isEmpty() || regex.length() > LENGTH_MAX) {
            throw invalid(regex, "the pattern must have 1 to %d characters.".formatted(LENGTH_MAX));
        }
        var tooComplex = "the pattern is too complex. Use + or * instead of counted repetitions.";
        if (copies(regex) > SIZE_MAX) {
            throw invalid(regex, tooComplex);
        }
        try {
            pattern = Pattern.compile(regex, ignoreCase ? Pattern.CASE_INSENSITIVE : 0);
        } catch (PatternSyntaxException e) {
            throw invalid(
                    regex, e.getDescription() + ". Use RE2's syntax, with a backslash before literal punctuation.");
        }
        if (pattern.programSize() > SIZE_MAX) {
            throw invalid(regex, tooComplex);
        }
    }

    /** Returns at least how often the compiler copies a part. RE2/J has no limit, and nested repetitions would fill the heap. */
    private static double copies(String regex) {
        double outer = 1;
        double innermost = 1;
        for (var found = REPETITION.matcher(regex); found.find(); ) {
            double count = Math.max(1, Double.parseDouble(found.group(2)));
            if (found.group(1) == null) {
                innermost = Math.max(innermost, count);
            } else {
                outer *= count;
            }
        }
        return outer * innermost;
    }

    /** Returns the printable text around the first match, if there is one. */
    Optional<String> find(String line) {
        var plain = line.indexOf('\033') < 0 ? line : ESCAPE.matcher(line).replaceAll("");
        var match = pattern.matcher(plain);
        if (!match.find()) {
            return Optional.empty();
        }
        int from = Math.max(0, Math.min(match.start() - EXCERPT_CHARS_MAX / 4, plain.length() - EXCERPT_CHARS_MAX));
        int to = Math.min(plain.length(), from + EXCERPT_CHARS_MAX);
        var excerpt = CONTROL.matcher(plain.substring(from, to)).replaceAll("\uFFFD");
        return Optional.of((from > 0 ? "..." : "") + excerpt + (to < plain.length() ? "..." : ""));
    }

    private static IllegalArgumentException invalid(String regex, String cause) {
        return new IllegalArgumentException("Cannot search for '%.100s': %s".formatted(regex, cause));
    }
}
