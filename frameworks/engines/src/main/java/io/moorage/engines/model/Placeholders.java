package io.moorage.engines.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces each <code>{{NAME}}</code> in a text, except after a backslash. Values are not searched again. */
public final class Placeholders {
    private static final Pattern PLACEHOLDER = Pattern.compile("(\\\\?)\\{\\{([A-Z][A-Z0-9_]*)}}");

    private Placeholders() {}

    public static List<String> names(String text) {
        return PLACEHOLDER
                .matcher(text)
                .results()
                .filter(match -> match.group(1).isEmpty())
                .map(match -> match.group(2))
                .toList();
    }

    /** Returns the filled text, or empty if a variable is missing. */
    public static Optional<String> fill(String text, Map<String, String> variables) {
        if (!variables.keySet().containsAll(names(text))) {
            return Optional.empty();
        }
        return Optional.of(PLACEHOLDER
                .matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group(1).isEmpty()
                                ? variables.getOrDefault(match.group(2), "")
                                : match.group().substring(1))));
    }
}
