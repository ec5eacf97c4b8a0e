package io.moorage.cli.workdir;

import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One line of a {@code .gitignore} or {@code .moorignore} file, with the meaning that gitignore(5) gives it.
 *
 * @param base the directory of its file, relative to the root of the search, with a final slash unless it is the root
 * @param segments the pattern of each name of a path below that directory
 */
record IgnoreRule(String base, List<String> segments, boolean negated, boolean directoryOnly) {
    private static final String ANY_DIRECTORIES = "**";
    private static final Map<String, Pattern> CLASSES = Stream.of(
                    "Alnum", "Alpha", "Blank", "Cntrl", "Digit", "Graph", "Lower", "Print", "Punct", "Space", "Upper",
                    "XDigit")
            .collect(Collectors.toMap(
                    name -> "[:" + name.toLowerCase(Locale.ROOT) + ":]", name -> Pattern.compile("\\p{" + name + "}")));

    /** Returns the rules of a file, in order. */
    static List<IgnoreRule> parse(String base, String text) {
        return text.lines().flatMap(line -> parseLine(base, line).stream()).toList();
    }

    private static Optional<IgnoreRule> parseLine(String base, String line) {
        var pattern = withoutTrailingSpaces(line);
        boolean negated = pattern.startsWith("!");
        boolean directoryOnly = pattern.endsWith("/");
        pattern = pattern.substring(negated ? 1 : 0, pattern.length() - (directoryOnly ? 1 : 0));
        if (line.startsWith("#") || pattern.isEmpty()) {
            return Optional.empty();
        }
        var anchored = pattern.contains("/") ? pattern.replaceFirst("^/", "") : ANY_DIRECTORIES + "/" + pattern;
        var segments = Stream.of(anchored.split("/", -1))
                .map(segment -> segment.matches("\\*{2,}") ? ANY_DIRECTORIES : segment)
                .toList();
        return Optional.of(new IgnoreRule(base, segments, negated, directoryOnly));
    }

    private static String withoutTrailingSpaces(String line) {
        int end = 0;
        for (int i = 0; i < line.length(); i += line.charAt(i) == '\\' ? 2 : 1) {
            if (line.charAt(i) != ' ') {
                end = Math.min(line.length(), i + (line.charAt(i) == '\\' ? 2 : 1));
            }
        }
        return line.substring(0, end);
    }

    /** Returns whether the last of the rules that match the path excludes it. */
    static boolean excludes(List<IgnoreRule> rules, String path, boolean directory) {
        return lastMatch(rules, path, directory).filter(rule -> !rule.negated).isPresent();
    }

    static Optional<IgnoreRule> lastMatch(List<IgnoreRule> rules, String path, boolean directory) {
        for (var rule : rules.reversed()) {
            if ((directory || !rule.directoryOnly)
                    && path.startsWith(rule.base)
                    && rule.matches(path.substring(rule.base.length()).split("/", -1))) {
                return Optional.of(rule);
            }
        }
        return Optional.empty();
    }

    /** Tracks how many names the segments so far can cover, so that no pattern takes exponential time. */
    private boolean matches(String[] names) {
        var covered = new BitSet();
        covered.set(0);
        for (int i = 0; i < segments.size() && !covered.isEmpty(); i++) {
            var segment = segments.get(i);
            var next = new BitSet();
            if (segment.equals(ANY_DIRECTORIES)) {
                // At the end, it matches what is inside a directory, but not that directory.
                next.set(
                        Math.min(covered.nextSetBit(0) + (i == segments.size() - 1 ? 1 : 0), names.length + 1),
                        names.length + 1);
            } else {
                covered.stream()
                        .filter(count -> count < names.length && matchesName(segment, names[count]))
                        .forEach(count -> next.set(count + 1));
            }
            covered = next;
        }
        return covered.get(names.length);
    }

    private static boolean matchesName(String glob, String name) {
        int position = 0;
        int matched = 0;
        int afterStar = -1;
        int starEnd = 0;
        while (matched < name.length()) {
            if (position < glob.length() && glob.charAt(position) == '*') {
                afterStar = ++position;
                starEnd = matched;
                continue;
            }
            int next = position < glob.length() ? step(glob, position, name.charAt(matched)) : -1;
            if (next >= 0) {
                position = next;
                matched++;
            } else if (afterStar >= 0) {
                position = afterStar;
                matched = ++starEnd;
            } else {
                return false;
            }
        }
        return glob.chars().skip(position).allMatch(character -> character == '*');
    }

    /** Returns the position after the element that starts here if it matches the character, or else -1. */
    private static int step(String glob, int position, char character) {
        return switch (glob.charAt(position)) {
            case '?' -> position + 1;
            case '[' -> stepSet(glob, position + 1, character);
            case '\\' -> position + 1 < glob.length() && glob.charAt(position + 1) == character ? position + 2 : -1;
            default -> glob.charAt(position) == character ? position + 1 : -1;
        };
    }

    private static int stepSet(String glob, int start, char character) {
        boolean inverted = glob.startsWith("!", start) || glob.startsWith("^", start);
        int first = start + (inverted ? 1 : 0);
        boolean found = false;
        for (int i = first; i < glob.length(); ) {
            if (glob.charAt(i) == ']' && i > first) {
                return found == inverted ? -1 : i + 1;
            }
            var named = glob.startsWith("[:", i)
                    ? CLASSES.get(glob.substring(i, Math.max(i, glob.indexOf(']', i) + 1)))
                    : null;
            if (named != null) {
                found |= named.matcher(String.valueOf(character)).matches();
                i = glob.indexOf(']', i) + 1;
                continue;
            }
            i += glob.charAt(i) == '\\' && i + 1 < glob.length() ? 1 : 0;
            boolean range = i + 2 < glob.length() && glob.charAt(i + 1) == '-' && glob.charAt(i + 2) != ']';
            found |= character == glob.charAt(i)
                    || (range && character > glob.charAt(i) && character <= glob.charAt(i + 2));
            i += range ? 3 : 1;
        }
        return -1;
    }
}
