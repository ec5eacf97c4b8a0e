package io.moorage.endpoints;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Times as Mesos' flags and endpoints write them: {@code 75secs}, {@code 1.5hrs}, {@code 2weeks}. */
public final class MesosDuration {
    private static final Pattern FORM = Pattern.compile("(\\d{1,12}(?:\\.\\d{1,9})?)([a-z]+)");
    /** The longest first. */
    private static final Map<String, Duration> UNITS = units();

    private MesosDuration() {}

    private static Map<String, Duration> units() {
        var units = new LinkedHashMap<String, Duration>();
        units.put("weeks", Duration.ofDays(7));
        units.put("days", Duration.ofDays(1));
        units.put("hrs", Duration.ofHours(1));
        units.put("mins", Duration.ofMinutes(1));
        units.put("secs", Duration.ofSeconds(1));
        units.put("ms", Duration.ofMillis(1));
        units.put("us", Duration.ofNanos(1_000));
        units.put("ns", Duration.ofNanos(1));
        return units;
    }

    /**
     * Reads one.
     *
     * @throws IllegalArgumentException with a sentence if the text is no time, or one beyond 292 years
     */
    public static Duration parse(String text) {
        var parts = FORM.matcher(text.strip());
        var unit = parts.matches() ? UNITS.get(parts.group(2)) : null;
        if (unit == null) {
            throw new IllegalArgumentException(
                    "'%s' is not a valid duration: expected a number followed by one of %s, such as 75secs"
                            .formatted(text, String.join(", ", UNITS.keySet())));
        }
        try {
            return Duration.ofNanos(new BigDecimal(parts.group(1))
                    .multiply(BigDecimal.valueOf(unit.toNanos()))
                    .toBigInteger()
                    .longValueExact());
        } catch (ArithmeticException tooLong) {
            throw new IllegalArgumentException("Duration '%s' is too long".formatted(text), tooLong);
        }
    }

    /** In the longest unit of which it is a whole number. */
    public static String format(Duration time) {
        long nanos = time.toNanos();
        return UNITS.entrySet().stream()
                .filter(unit -> nanos != 0 && nanos % unit.getValue().toNanos() == 0)
                .map(unit -> nanos / unit.getValue().toNanos() + unit.getKey())
                .findFirst()
                .orElse("0ns");
    }
}
