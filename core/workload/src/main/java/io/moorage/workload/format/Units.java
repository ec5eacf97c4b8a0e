package io.moorage.workload.format;

import io.moorage.api.Stable;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Sizes, durations and percentages as text. Parsing what a method prints returns the same value. */
@Stable
public final class Units {
    private static final String NUMBER = "(\\d{1,15}(?:\\.\\d{1,9})?)";
    static final String SIZE = NUMBER + " ?(?:([KMGTkmgt])([iI]?)([Bb]?)|[Bb])";
    static final String DURATION = "(?:" + NUMBER + " ?(ms|s|m|h|d) ?){1,5}";
    static final String PERCENT = NUMBER + " ?%";
    private static final Pattern SIZE_PATTERN = Pattern.compile(SIZE);
    private static final Pattern DURATION_PATTERN = Pattern.compile(DURATION);
    private static final Pattern DURATION_PART = Pattern.compile(NUMBER + " ?(ms|s|m|h|d)");
    private static final Pattern PERCENT_PATTERN = Pattern.compile(PERCENT);
    private static final List<Map.Entry<String, Long>> MILLIS = List.of(
            Map.entry("d", 86_400_000L),
            Map.entry("h", 3_600_000L),
            Map.entry("m", 60_000L),
            Map.entry("s", 1000L),
            Map.entry("ms", 1L));

    private Units() {}

    /** Reads a size in MiB, rounded up to a thousandth. {@code MB} is decimal; {@code MiB}, {@code Mi} and {@code M} are binary. */
    public static Optional<Double> mib(String text) {
        var size = SIZE_PATTERN.matcher(text);
        if (!size.matches()) {
            return Optional.of(0.0).filter(zero -> text.equals("0"));
        }
        var bytes = new BigDecimal(size.group(1));
        if (size.group(2) != null) {
            boolean decimal = size.group(3).isEmpty() && !size.group(4).isEmpty();
            int power = "KMGT".indexOf(size.group(2).toUpperCase(Locale.ROOT)) + 1;
            bytes = bytes.multiply(BigDecimal.valueOf(decimal ? 1000 : 1024).pow(power));
        }
        return Optional.of(
                bytes.divide(BigDecimal.valueOf(1 << 20), 3, RoundingMode.UP).doubleValue());
    }

    /** Prints a size that is given in MiB. */
    public static String size(double mib) {
        return mib > 0 && mib % 1024 == 0 ? plain(mib / 1024, 0) + "GiB" : plain(mib, 3) + "MiB";
    }

    /** Reads a duration such as {@code 30s}, {@code 1.5h} or {@code 1h30m}, rounded up to milliseconds. */
    public static Optional<Duration> duration(String text) {
        if (!DURATION_PATTERN.matcher(text).matches()) {
            return Optional.of(Duration.ZERO).filter(zero -> text.equals("0"));
        }
        var millis = BigDecimal.ZERO;
        for (var part = DURATION_PART.matcher(text); part.find(); ) {
            for (var unit : MILLIS) {
                if (unit.getKey().equals(part.group(2))) {
                    millis = millis.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit.getValue())));
                }
            }
        }
        return Optional.of(Duration.ofMillis(millis.min(BigDecimal.valueOf(Long.MAX_VALUE))
                .setScale(0, RoundingMode.UP)
                .longValue()));
    }

    /** Prints a duration in the largest unit that divides it. */
    public static String text(Duration duration) {
        long millis = duration.toMillis();
        return MILLIS.stream()
                .filter(unit -> millis > 0 && millis % unit.getValue() == 0)
                .map(unit -> millis / unit.getValue() + unit.getKey())
                .findFirst()
                .orElse("0s");
    }

    /** Prints a duration that is given in seconds. */
    public static String seconds(double seconds) {
        return text(Duration.ofMillis(Math.round(seconds * 1000)));
    }

    /** Reads a percentage as a fraction, such as 0.5 for {@code 50%}. */
    public static Optional<Double> fraction(String text) {
        var percent = PERCENT_PATTERN.matcher(text);
        return percent.matches()
                ? Optional.of(new BigDecimal(percent.group(1)).movePointLeft(2).doubleValue())
                : Optional.empty();
    }

    /** Prints a fraction as a percentage. */
    public static String percent(double fraction) {
        return plain(fraction * 100, 9) + "%";
    }

    static String plain(double value, int decimals) {
        return BigDecimal.valueOf(value)
                .setScale(decimals, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }
}
