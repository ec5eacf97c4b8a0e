package io.moorage.cron.schedule;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the ISO-8601 start times that Chronos accepts: calendar, week and ordinal dates, omitted trailing fields,
 * missing leading zeros, and a fraction of the last time field. The default offset is UTC.
 */
final class IsoDateTime {
    private static final Pattern FORMAT = Pattern.compile("(?<year>\\d{4})"
            + "(?:-(?<ordinal>\\d{3})|-W(?<week>\\d\\d?)(?:-(?<weekday>\\d))?|-(?<month>\\d\\d?)(?:-(?<day>\\d\\d?))?)?"
            + "(?:T(?:(?<hour>\\d\\d?)(?::(?<minute>\\d\\d?)(?::(?<second>\\d\\d?))?)?(?:[.,](?<fraction>\\d{0,18}))?)?"
            + "(?<offset>Z|[+-][\\d:]{2,8})?)?");

    private IsoDateTime() {}

    static Optional<OffsetDateTime> parse(String text) {
        var parts = FORMAT.matcher(text.toUpperCase(Locale.ROOT));
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            var offset = ZoneOffset.of(Objects.requireNonNullElse(parts.group("offset"), "Z"));
            return Optional.of(OffsetDateTime.of(date(parts), time(parts), offset));
        } catch (DateTimeException outOfRange) {
            return Optional.empty();
        }
    }

    private static LocalDate date(Matcher parts) {
        int year = number(parts, "year", 0);
        if (parts.group("week") != null) {
            return LocalDate.parse(
                    String.format(
                            Locale.ROOT, "%04d-W%02d-%d", year, number(parts, "week", 1), number(parts, "weekday", 1)),
                    DateTimeFormatter.ISO_WEEK_DATE);
        }
        return parts.group("ordinal") != null
                ? LocalDate.ofYearDay(year, number(parts, "ordinal", 1))
                : LocalDate.of(year, number(parts, "month", 1), number(parts, "day", 1));
    }

    private static LocalTime time(Matcher parts) {
        long unitSeconds = parts.group("second") != null ? 1 : parts.group("minute") != null ? 60 : 3600;
        var fraction = new BigDecimal("0." + Objects.requireNonNullElse(parts.group("fraction"), "0"));
        return LocalTime.of(number(parts, "hour", 0), number(parts, "minute", 0), number(parts, "second", 0))
                .plusNanos(fraction.multiply(BigDecimal.valueOf(unitSeconds))
                        .movePointRight(9)
                        .longValue());
    }

    private static int number(Matcher parts, String name, int absent) {
        var digits = parts.group(name);
        return digits == null ? absent : Integer.parseInt(digits);
    }
}
