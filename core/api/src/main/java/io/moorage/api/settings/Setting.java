package io.moorage.api.settings;

import io.moorage.api.Stable;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The immutable declaration of a plugin setting. A setting is required unless it has a default or is optional.
 *
 * <pre>{@code
 * static final Setting<Long> SEATS = Setting.integer("seats", "seats on this host", 0, 1000).withDefault("4");
 * }</pre>
 *
 * @param <T> the type of the parsed value
 */
@Stable
public final class Setting<T> {
    private static final Pattern KEY = Pattern.compile("[A-Za-z][A-Za-z0-9._-]{0,127}");
    private static final Pattern DURATION = Pattern.compile("([0-9]{1,9})(ms|s|m|h)");
    private static final Map<String, ChronoUnit> UNITS =
            Map.of("ms", ChronoUnit.MILLIS, "s", ChronoUnit.SECONDS, "m", ChronoUnit.MINUTES, "h", ChronoUnit.HOURS);

    private final String key;
    private final String description;
    private final Function<String, T> parser;
    private final Optional<String> defaultText;

    private Setting(String key, String description, Function<String, T> parser, Optional<String> defaultText) {
        if (!KEY.matcher(key).matches()) {
            throw new IllegalArgumentException("Setting key '%s' must match %s.".formatted(key, KEY));
        }
        this.key = key;
        this.description = description;
        this.parser = parser;
        this.defaultText = defaultText;
    }

    /** Declares a setting of any type. The parser rejects a value with an {@link IllegalArgumentException}. */
    public static <T> Setting<T> of(String key, String description, Function<String, T> parser) {
        return new Setting<>(key, description, parser, Optional.empty());
    }

    /** Declares a setting that takes any text. */
    public static Setting<String> text(String key, String description) {
        return of(key, description, text -> text);
    }

    /** Declares a whole number between {@code min} and {@code max}, inclusive. */
    public static Setting<Long> integer(String key, String description, long min, long max) {
        var expected = "a whole number from " + min + " to " + max;
        return of(key, description, text -> {
            try {
                long number = Long.parseLong(text);
                expect(number >= min && number <= max, expected);
                return number;
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException("expected " + expected, e);
            }
        });
    }

    /** Declares a setting that is {@code true} or {@code false}. */
    public static Setting<Boolean> flag(String key, String description) {
        return of(key, description, text -> {
            expect(text.equals("true") || text.equals("false"), "true or false");
            return text.equals("true");
        });
    }

    /** Declares a setting that takes one of the given words. */
    public static Setting<String> choice(String key, String description, String... choices) {
        var allowed = List.of(choices);
        return of(key, description, text -> {
            expect(allowed.contains(text), "one of " + String.join(", ", allowed));
            return text;
        });
    }

    /** Declares an absolute path, which need not exist. */
    public static Setting<Path> path(String key, String description) {
        return of(key, description, text -> {
            expect(text.startsWith("/"), "an absolute path");
            return Path.of(text);
        });
    }

    /** Declares a duration such as {@code 500ms}, {@code 30s}, {@code 5m} or {@code 2h}. */
    public static Setting<Duration> duration(String key, String description) {
        return of(key, description, text -> {
            var parts = DURATION.matcher(text);
            expect(parts.matches(), "a duration such as 500ms, 30s, 5m or 2h");
            return Duration.of(Long.parseLong(parts.group(1)), UNITS.get(parts.group(2)));
        });
    }

    /** Declares a comma-separated list. Items are trimmed, and empty items are dropped. */
    public static Setting<List<String>> list(String key, String description) {
        return of(
                key,
                description,
                text -> Arrays.stream(text.split(",", -1))
                        .map(String::strip)
                        .filter(item -> !item.isEmpty())
                        .toList());
    }

    /** Returns this setting with a default, written as an operator would write it. */
    public Setting<T> withDefault(String text) {
        parse(text);
        return new Setting<>(key, description, parser, Optional.of(text));
    }

    /** Returns a setting whose value is empty when the operator omits it or sets it to the empty text. */
    public Setting<Optional<T>> optional() {
        return new Setting<>(
                key,
                description,
                text -> text.isEmpty() ? Optional.<T>empty() : Optional.of(parser.apply(text)),
                Optional.of(defaultText.orElse("")));
    }

    /** Returns the key that the operator passes as {@code --set KEY=VALUE}. */
    public String key() {
        return key;
    }

    /** Returns the description that the operator sees. */
    public String description() {
        return description;
    }

    /** Returns the default, or empty if the setting is required. */
    public Optional<String> defaultText() {
        return defaultText;
    }

    T parse(String text) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            // The value is left out because it may be a secret, and this message is logged and served by the API.
            throw new IllegalArgumentException("Setting '%s' is invalid: %s.".formatted(key, e.getMessage()), e);
        }
    }

    private static void expect(boolean valid, String expected) {
        if (!valid) {
            throw new IllegalArgumentException("expected " + expected);
        }
    }
}
