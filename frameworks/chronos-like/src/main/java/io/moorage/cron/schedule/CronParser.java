package io.moorage.cron.schedule;

import io.moorage.framework.model.Result;
import java.time.Month;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads cron lines: five fields of stars, numbers, names, ranges, lists and steps, and the names with an at sign that stand for
 * some of them.
 *
 * <p>It also accepts 0/15, L as the day of the month, and ranges that wrap, such as FRI-MON. Six or seven fields are
 * accepted if a day is ?, the second is 0, the year is a star and weekdays are names.
 */
final class CronParser {
    private static final Map<String, String> NAMED = Map.of(
            "@yearly", "0 0 1 1 *",
            "@annually", "0 0 1 1 *",
            "@monthly", "0 0 1 * *",
            "@weekly", "0 0 * * 0",
            "@daily", "0 0 * * *",
            "@midnight", "0 0 * * *",
            "@hourly", "0 * * * *");
    private static final Pattern PART = Pattern.compile("(\\*|(\\w{1,9})(?:-(\\w{1,9}))?)(?:/(\\d{1,2}))?");
    private static final Field MINUTE = new Field("minute", 0, 59, List.of());
    private static final Field HOUR = new Field("hour", 0, 23, List.of());
    private static final Field DAY_OF_MONTH = new Field("day of month", 1, 31, List.of());
    private static final Field MONTH =
            new Field("month", 1, 12, Stream.of(Month.values()).map(Month::name).toList());
    /** Sunday is 0 and 7. */
    private static final Field DAY_OF_WEEK = new Field(
            "day of week", 0, 7, List.of("SUNDAY", "MONDAY", "TUESDAY", "WEDNESDAY", "THURSDAY", "FRIDAY", "SATURDAY"));

    private CronParser() {}

    private record Field(String name, int min, int max, List<String> names) {
        Optional<Integer> value(String text) {
            for (int i = 0; i < names.size(); i++) {
                if (text.length() >= 3 && names.get(i).startsWith(text.toUpperCase(Locale.ROOT))) {
                    return Optional.of(min + i);
                }
            }
            if (!text.chars().allMatch(c -> c >= '0' && c <= '9')) {
                return Optional.empty();
            }
            int value = Integer.parseInt(text);
            return value >= min && value <= max ? Optional.of(value) : Optional.empty();
        }

        /** The set of its values; 0, which no legal field is, if it cannot be read. */
        long bits(String text) {
            long bits = 0;
            for (var part : text.split(",", -1)) {
                long more = part(part);
                if (more == 0) {
                    return 0;
                }
                bits |= more;
            }
            return bits;
        }

        private long part(String text) {
            if (equals(DAY_OF_MONTH) && text.equalsIgnoreCase("L")) {
                return 1L << CronFields.LAST_DAY;
            }
            var matcher = PART.matcher(text);
            if (!matcher.matches()) {
                return 0;
            }
            boolean star = matcher.group(1).equals("*");
            var first = star ? Optional.of(min) : value(matcher.group(2));
            boolean openEnded = !star && matcher.group(3) == null && matcher.group(4) != null;
            var last =
                    star || openEnded ? Optional.of(max) : matcher.group(3) == null ? first : value(matcher.group(3));
            int step = matcher.group(4) == null ? 1 : Integer.parseInt(matcher.group(4));
            // Schedulers disagree on whether MON/2 includes Sunday.
            if (first.isEmpty() || last.isEmpty() || step == 0 || (openEnded && equals(DAY_OF_WEEK))) {
                return 0;
            }
            boolean wraps = first.get() > last.get() && step == 1 && (equals(HOUR) || !names.isEmpty());
            return wraps
                    ? range(first.get(), max, 1) | range(min, last.get(), 1)
                    : range(first.get(), last.get(), step);
        }

        private static long range(int first, int last, int step) {
            long bits = 0;
            for (int value = first; value <= last; value += step) {
                bits |= 1L << value;
            }
            return bits;
        }
    }

    /** Parses {@code expression}, which is {@code text} without its time zone prefix. */
    static Result<Schedule> parse(String text, String expression, ZoneId zone) {
        var line = NAMED.getOrDefault(expression.toLowerCase(Locale.ROOT), expression);
        var parts = standardFields(List.of(line.trim().split("\\s+", -1)));
        if (parts.size() != 5) {
            return Result.malformed(
                    "Invalid schedule '%s': expected a cron expression with five fields (minute, hour, day of month, month, day of week), one of %s, or an ISO-8601 repeating interval starting with R.",
                    text, NAMED.keySet().stream().sorted().toList());
        }
        var fields = List.of(MINUTE, HOUR, DAY_OF_MONTH, MONTH, DAY_OF_WEEK);
        var bits = new long[5];
        for (int i = 0; i < 5; i++) {
            bits[i] = fields.get(i).bits(parts.get(i));
            if (bits[i] == 0) {
                return Result.malformed(
                        "'%s' in '%s' is not a valid %s: use numbers from %d to %d, ranges such as 1-5, comma-separated lists, or steps such as */2.",
                        parts.get(i),
                        text,
                        fields.get(i).name(),
                        fields.get(i).min(),
                        fields.get(i).max());
            }
        }
        boolean eitherDay = !parts.get(2).startsWith("*") && !parts.get(4).startsWith("*");
        boolean wildcardTime = parts.get(0).startsWith("*") || parts.get(1).startsWith("*");
        long daysOfWeek = (bits[4] | (bits[4] >>> 7)) & 0x7F;
        return new Result.Ok<>(new CronLine(
                text, new CronFields(bits[0], bits[1], bits[2], bits[3], daysOfWeek, eitherDay, wildcardTime), zone));
    }

    /**
     * Converts the forms that have {@code ?} in a day field. Its position shows whether extra fields are seconds or
     * years. With extra fields, weekdays must be names, because Sunday is 1 in Quartz and 0 in Spring.
     */
    private static List<String> standardFields(List<String> parts) {
        int mark = parts.indexOf("?");
        if (mark < 2 || mark > 5) {
            return parts;
        }
        var fields = new ArrayList<>(parts);
        if (mark % 2 == 1 && (parts.size() < 6 || !fields.removeFirst().matches("00?"))) {
            return parts;
        }
        if (fields.size() == 6 && fields.getLast().equals("*")) {
            fields.removeLast();
        }
        if (fields.size() != 5 || (parts.size() > 5 && fields.getLast().matches(".*\\d.*"))) {
            return parts;
        }
        fields.replaceAll(field -> field.equals("?") ? "*" : field);
        return fields;
    }
}
