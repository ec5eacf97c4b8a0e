package io.moorage.cli.workload.compose;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Replaces variables in a value, as in the section "Interpolation" of the Compose specification.
 *
 * @param unset receives the name of each variable that has neither a value nor a default
 */
record Interpolation(Function<String, Optional<String>> variables, Consumer<String> unset, ExpansionLimit limit) {
    private static final int DEPTH_MAX = 32;
    private static final Pattern REFERENCE = Pattern.compile("\\$(?:\\$|\\{|([A-Za-z_]\\w*))");
    private static final Pattern BRACED = Pattern.compile("(?s)([A-Za-z_]\\w*)(?:(:?)([-+?])(.*))?");

    Interpolation(Function<String, Optional<String>> variables, Consumer<String> unset) {
        this(variables, unset, new ExpansionLimit());
    }

    /** Returns an interpolation that looks in {@code others} for the variables that this one lacks. */
    Interpolation orElse(Map<String, String> others) {
        return new Interpolation(
                name -> variables.apply(name).or(() -> Optional.ofNullable(others.get(name))), unset, limit);
    }

    /** Throws {@link IllegalArgumentException} if the text is malformed or too long, or a required variable has no value. */
    String apply(String text) {
        return apply(text, 0);
    }

    private String apply(String text, int depth) {
        var result = new StringBuilder();
        int position = 0;
        for (var found = REFERENCE.matcher(text); found.find(position); ) {
            result.append(text, position, found.start());
            position = found.end();
            if (found.group().equals("${")) {
                int end = closingBrace(text, position);
                result.append(limit.add(braced(text.substring(position, end), depth)));
                position = end + 1;
            } else {
                result.append(found.group(1) == null ? "$" : limit.add(plain(found.group(1))));
            }
        }
        return result.append(text, position, text.length()).toString();
    }

    private static int closingBrace(String text, int start) {
        int open = 1;
        for (int i = start; i < text.length(); i++) {
            open += text.charAt(i) == '{' ? 1 : text.charAt(i) == '}' ? -1 : 0;
            if (open == 0) {
                return i;
            }
        }
        throw new IllegalArgumentException("has '${' without '}'; write '$$' for a dollar sign");
    }

    private String braced(String inside, int depth) {
        var parts = BRACED.matcher(inside);
        if (!parts.matches() || depth > DEPTH_MAX) {
            throw new IllegalArgumentException(
                    "has the invalid reference '${%s}'; write ${NAME}, ${NAME:-DEFAULT}, or '$$' for a dollar sign"
                            .formatted(inside));
        }
        var name = parts.group(1);
        if (parts.group(3) == null) {
            return plain(name);
        }
        var value = variables.apply(name).filter(text -> parts.group(2).isEmpty() || !text.isEmpty());
        var rest = parts.group(4);
        return switch (parts.group(3)) {
            case "-" -> value.orElseGet(() -> apply(rest, depth + 1));
            case "+" -> value.isPresent() ? apply(rest, depth + 1) : "";
            default ->
                value.orElseThrow(() ->
                        new IllegalArgumentException("needs the variable '%s'%s; set it in the environment or in .env"
                                .formatted(name, rest.isEmpty() ? "" : " (" + apply(rest, depth + 1) + ")")));
        };
    }

    private String plain(String name) {
        return variables.apply(name).orElseGet(() -> {
            unset.accept(name);
            return "";
        });
    }
}
