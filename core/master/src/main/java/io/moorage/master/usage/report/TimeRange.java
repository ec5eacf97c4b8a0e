package io.moorage.master.usage.report;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/** A requested period, in epoch milliseconds. */
record TimeRange(long from, long to, long now) {
    private static final Map<Character, ChronoUnit> UNITS =
            Map.of('s', ChronoUnit.SECONDS, 'm', ChronoUnit.MINUTES, 'h', ChronoUnit.HOURS, 'd', ChronoUnit.DAYS);

    static TimeRange of(UsageParameters parameters, Instant now) {
        var to = parameters.take("to").map(text -> time(text, now)).orElse(now);
        var from = parameters.take("from").map(text -> time(text, now)).orElse(to.minus(Duration.ofDays(1)));
        if (!from.isBefore(to)) {
            throw new IllegalArgumentException(
                    "The period must start before it ends; got %s to %s.".formatted(from, to));
        }
        return new TimeRange(from.toEpochMilli(), to.toEpochMilli(), now.toEpochMilli());
    }

    private static Instant time(String text, Instant now) {
        var unit = UNITS.get(text.charAt(text.length() - 1));
        if (unit != null && text.matches("\\d{1,6}.")) {
            return now.minus(Long.parseLong(text, 0, text.length() - 1, 10), unit);
        }
        var invalid =
                "Invalid time '%.100s'. Use an age such as 90m, 24h or 7d, a UTC date such as 2026-03-01, or 2026-03-01T08:00:00Z."
                        .formatted(text);
        if (!Character.isDigit(text.charAt(0))) {
            throw new IllegalArgumentException(invalid);
        }
        try {
            return text.contains("T")
                    ? OffsetDateTime.parse(text).toInstant()
                    : LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(invalid, e);
        }
    }
}
