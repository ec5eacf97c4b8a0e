package io.moorage.cli.migration.plan;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * A Chronos schedule with a complete start time. Chronos advances the start after each launch.
 *
 * @param repetitions empty for no end
 */
public record Interval(OptionalLong repetitions, ZonedDateTime start, long months, long days, Duration time) {
    private static final Pattern FORM = Pattern.compile("R(\\d{0,18})/([^/]+)/P([^T]*)(?:T(.+))?");
    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
            .appendPattern("[XXX][XX]")
            .parseDefaulting(ChronoField.OFFSET_SECONDS, 0)
            .toFormatter(Locale.ROOT);

    /** Returns empty for other forms, such as cron expressions. As in Chronos, a zone replaces the start's offset. */
    static Optional<Interval> parse(String text, String zone) {
        var parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            var count =
                    parts.group(1).isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(parts.group(1)));
            var calendar = parts.group(3).isEmpty() ? Period.ZERO : Period.parse("P" + parts.group(3));
            var time = parts.group(4) == null ? Duration.ZERO : Duration.parse("PT" + parts.group(4));
            return time(parts.group(2))
                    .map(start -> zone.isEmpty()
                            ? start.toZonedDateTime()
                            : start.atZoneSimilarLocal(ZoneId.of(zone, ZoneId.SHORT_IDS)))
                    .map(start ->
                            new Interval(count, start, calendar.toTotalMonths(), calendar.get(ChronoUnit.DAYS), time));
        } catch (DateTimeException | ArithmeticException invalid) {
            return Optional.empty();
        }
    }

    static Optional<OffsetDateTime> time(String text) {
        try {
            return Optional.of(OffsetDateTime.parse(text, TIME));
        } catch (DateTimeException invalid) {
            return Optional.empty();
        }
    }

    public Instant first() {
        return start.toInstant();
    }

    public boolean exhausted() {
        return repetitions.orElse(1) == 0;
    }

    /** Returns whether the other interval is what remains of this one after some of its slots. */
    boolean leadsTo(Interval rest) {
        if (months != rest.months || days != rest.days || !time.equals(rest.time)) {
            return false;
        }
        double period = months * (double) ChronoUnit.MONTHS.getDuration().toSeconds()
                + days * (double) ChronoUnit.DAYS.getDuration().toSeconds()
                + time.toSeconds()
                + time.toNanosPart() / 1e9;
        long passed =
                period == 0 ? 0 : Math.round(Duration.between(start, rest.start).toMillis() / 1e3 / period);
        try {
            var slot = start.plusMonths(months * passed).plusDays(days * passed).plus(time.multipliedBy(passed));
            return passed >= 0
                    && slot.isEqual(rest.start)
                    && rest.repetitions.orElse(-1) == (repetitions.isPresent() ? repetitions.getAsLong() - passed : -1);
        } catch (DateTimeException | ArithmeticException beyondTheCalendar) {
            return false;
        }
    }
}
