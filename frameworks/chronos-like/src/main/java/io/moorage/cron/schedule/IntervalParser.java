package io.moorage.cron.schedule;

import io.moorage.framework.model.Result;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads ISO-8601 repeating intervals in the form that Chronos took: {@code R[n]/[start]/period}. */
final class IntervalParser {
    static final Duration PERIOD_MIN = Duration.ofSeconds(1);

    private static final Pattern INTERVAL = Pattern.compile("R(\\d{0,18})/([^/]*)/(P[^/]*)");
    private static final Pattern PERIOD =
            Pattern.compile("P((?:\\d{1,6}[YMWD])*)(?:T((?:\\d{1,9}[HM])*(?:\\d{1,9}(?:\\.\\d{1,9})?S)?))?");

    private static final int FIRST_YEAR = 1970;
    private static final int LAST_YEAR = 9999;

    private IntervalParser() {}

    private record Start(LocalDateTime local, ZoneId zone) {}

    /** @param zone if given, the start's local time is kept and its own offset forgotten, as Chronos did */
    static Result<Schedule> parse(String text, Optional<ZoneId> zone, Instant now) {
        var matcher = INTERVAL.matcher(text);
        if (!matcher.matches()) {
            return Result.malformed(
                    "Invalid repeating interval '%s': expected R[n]/[start]/period, such as R/2026-01-01T02:30:00Z/P1D or R5//PT1H.",
                    text);
        }
        var start = start(matcher.group(2), zone, now);
        if (start.isEmpty()) {
            return Result.malformed(
                    "Invalid start time '%s' in '%s': expected a time in the years %d to %d, such as 2026-01-01T02:30:00Z. The offset and time of day are optional; an empty start means now.",
                    matcher.group(2), text, FIRST_YEAR, LAST_YEAR);
        }
        long repetitions = matcher.group(1).isEmpty() ? RepeatingInterval.FOR_EVER : Long.parseLong(matcher.group(1));
        return step(matcher.group(3))
                .flatMap(step -> bounded(new RepeatingInterval(
                        repetitions,
                        start.get().local().truncatedTo(ChronoUnit.MILLIS),
                        start.get().zone(),
                        step)));
    }

    private static Result<Schedule> bounded(RepeatingInterval interval) {
        boolean once = interval.repetitions() == 0 || interval.repetitions() == 1;
        var step = interval.step();
        boolean tooShort = step.months() == 0 && step.days() == 0 && step.time().compareTo(PERIOD_MIN) < 0;
        return tooShort && !(once && step.zero())
                ? Result.malformed(
                        "The period '%s' is shorter than %s, the minimum interval between runs.",
                        step.text(), PERIOD_MIN)
                : new Result.Ok<>(interval);
    }

    static Result<RepeatingInterval.Step> step(String text) {
        var matcher = PERIOD.matcher(text.toUpperCase(Locale.ROOT).replace(',', '.'));
        if (matcher.matches()) {
            try {
                var time = matcher.group(2) == null ? "" : matcher.group(2);
                var calendar = matcher.group(1).isEmpty() ? Period.ZERO : Period.parse("P" + matcher.group(1));
                return new Result.Ok<>(new RepeatingInterval.Step(
                        text,
                        calendar.toTotalMonths(),
                        calendar.get(ChronoUnit.DAYS),
                        time.isEmpty() ? Duration.ZERO : Duration.parse("PT" + time)));
            } catch (DateTimeException | ArithmeticException notInOrder) {
                // The same sentence as for any other text that is no period.
            }
        }
        return Result.malformed(
                "Invalid period '%s': expected an ISO-8601 duration (P, then years, months, weeks or days, then T and hours, minutes or seconds), such as P1M, PT30M or P1DT12H.",
                text);
    }

    private static Optional<Start> start(String text, Optional<ZoneId> zone, Instant now) {
        if (text.isEmpty()) {
            var here = zone.orElse(ZoneOffset.UTC);
            return Optional.of(new Start(LocalDateTime.ofInstant(now, here), here));
        }
        return IsoDateTime.parse(text)
                .filter(time -> time.getYear() >= FIRST_YEAR && time.getYear() <= LAST_YEAR)
                .map(time -> new Start(time.toLocalDateTime(), zone.orElse(time.getOffset())));
    }
}
