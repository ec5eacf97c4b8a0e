package io.moorage.cli.workload.compose;

import io.moorage.codec.text.InvalidTextException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code .env} and the files of {@code env_file}. Errors quote no value, because values are often passwords. */
final class EnvFile {
    private static final Pattern SKIPPED = Pattern.compile("(?:\\s++|#[^\\n]*+)*+");
    private static final Pattern NAME =
            Pattern.compile("(?:export[ \\t]+)?([\\w.\\[\\]-]+)[ \\t]*(?:([=:])|(?=\\n|\\z))");
    private static final Pattern VALUE = Pattern.compile(
            "(?s)[ \\t]*+(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|'((?:[^'\\\\]++|\\\\.)*+)'|(?![\"'])([^\\n]*))");
    private static final Pattern RAW_VALUE = Pattern.compile("[^\\n]*");
    private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(.)");

    private EnvFile() {}

    /** Returns the variables. A value can refer to those of {@code outer}, and else to earlier ones, unless it is {@code raw}. */
    static Map<String, String> parse(String text, boolean raw, Interpolation outer) {
        var values = new LinkedHashMap<String, String>();
        var interpolation = outer.orElse(values);
        for (int at = match(SKIPPED, text, 0).end();
                at < text.length();
                at = match(SKIPPED, text, at).end()) {
            var name = match(NAME, text, at);
            if (name.group(2) == null) {
                outer.variables().apply(name.group(1)).ifPresent(value -> values.put(name.group(1), value));
                at = name.end();
                continue;
            }
            var value = match(raw ? RAW_VALUE : VALUE, text, name.end());
            try {
                values.put(name.group(1), raw ? value.group() : decode(value, interpolation));
            } catch (IllegalArgumentException e) {
                throw new InvalidTextException(line(text, at), "'%s' %s".formatted(name.group(1), e.getMessage()));
            }
            at = value.end();
        }
        return values;
    }

    private static String decode(Matcher value, Interpolation interpolation) {
        if (value.group(2) != null) {
            return value.group(2).replace("\\'", "'");
        }
        return interpolation.apply(
                value.group(1) == null
                        ? value.group(3).split(" #", 2)[0].strip()
                        : ESCAPE.matcher(value.group(1))
                                .replaceAll(escape -> Matcher.quoteReplacement(unescape(escape.group(1)))));
    }

    private static String unescape(String letter) {
        int index = "abfnrtv\\\"".indexOf(letter);
        return index >= 0
                ? "\007\b\f\n\r\t\013\\\"".substring(index, index + 1)
                : letter.equals("$") ? "$$" : "\\" + letter;
    }

    private static Matcher match(Pattern pattern, String text, int at) {
        var matcher = pattern.matcher(text).region(at, text.length());
        if (!matcher.lookingAt()) {
            throw new InvalidTextException(
                    line(text, at), "expected NAME=VALUE, with no space in the name and all quotes closed");
        }
        return matcher;
    }

    private static int line(String text, int at) {
        return 1 + (int) text.chars().limit(at).filter(c -> c == '\n').count();
    }
}
