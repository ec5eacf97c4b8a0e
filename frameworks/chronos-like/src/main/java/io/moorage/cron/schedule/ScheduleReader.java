package io.moorage.cron.schedule;

import io.moorage.framework.model.Result;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRulesProvider;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads schedules of either kind. */
public final class ScheduleReader {
    /** The prefix under which the plugin host provides time zones with the rules of the host's tzdata. */
    private static final String HOST_ZONES = "Host/";

    public static final int LENGTH_MAX = 256;

    private static final Pattern ZONE_PREFIX = Pattern.compile("(?:CRON_)?TZ=(\\S+)\\s+(.*)");

    private ScheduleReader() {}

    /**
     * Reads a schedule as its user wrote it.
     *
     * @param zone empty for that of the start, or UTC
     * @param now what an absent start means
     */
    public static Result<Schedule> read(String text, String zone, Instant now) {
        if (text.length() > LENGTH_MAX) {
            return Result.malformed("The schedule is too long: %d characters (limit %d).", text.length(), LENGTH_MAX);
        }
        var prefixed = ZONE_PREFIX.matcher(text);
        if (!prefixed.matches()) {
            return read(text, text, zone, now);
        }
        return zone.isEmpty() || zone.equals(prefixed.group(1))
                ? read(text, prefixed.group(2), prefixed.group(1), now)
                : Result.malformed("The time zone in '%s' conflicts with 'scheduleTimeZone'. Specify only one.", text);
    }

    private static Result<Schedule> read(String text, String expression, String zone, Instant now) {
        Optional<ZoneId> found = zone.isEmpty() ? Optional.empty() : zone(zone);
        if (found.isEmpty() && !zone.isEmpty()) {
            return Result.malformed(
                    "Unknown time zone '%.60s'. Use a name such as Europe/Berlin or an offset such as +01:00.", zone);
        }
        return text.startsWith("R")
                ? IntervalParser.parse(text, found, now)
                : CronParser.parse(text, expression, found.orElse(ZoneOffset.UTC));
    }

    /**
     * Reads an ISO 8601 duration. Months and years have their average length.
     *
     * @throws DateTimeException if the text is invalid
     */
    public static Duration duration(String text) {
        return IntervalParser.step(text) instanceof Result.Ok<RepeatingInterval.Step> step
                        && (step.value().months() > 0 || step.value().days() > 0)
                ? Duration.ofMillis(Math.round(step.value().averageSeconds() * 1000))
                : Duration.parse(text);
    }

    /** Three-letter names mean what they meant to Java, and so to Chronos: {@code PST} is Los Angeles, {@code BST} is Dhaka. */
    private static Optional<ZoneId> zone(String name) {
        try {
            return name.startsWith(HOST_ZONES)
                    ? Optional.empty()
                    : Optional.of(withHostRules(ZoneId.of(name, ZoneId.SHORT_IDS)));
        } catch (DateTimeException unknown) {
            return Optional.empty();
        }
    }

    /** Only the rules come from the host: every master must accept the same names. */
    private static ZoneId withHostRules(ZoneId zone) {
        var id = HOST_ZONES + zone.getId();
        return ZoneRulesProvider.getAvailableZoneIds().contains(id) ? ZoneId.of(id) : zone;
    }
}
