package io.moorage.cli.text;

import io.moorage.workload.format.Units;
import io.moorage.workload.kind.ReportText;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Times and amounts as a person says them. */
public final class Words {
    private Words() {}

    /** "3.2 s", "5 min", "3 h", "4 d". */
    public static String duration(Duration duration) {
        return ReportText.duration(duration);
    }

    /** Reads a duration as definitions spell it, such as "90s", "1.5h" or "1h30m"; empty if it is invalid. */
    public static Optional<Duration> parsedDuration(String text) {
        return Units.duration(text);
    }

    /** "3.2 s ago", or "in 3.2 s". */
    public static String relative(Instant at, Instant now) {
        Duration since = Duration.between(at, now);
        return since.isNegative() ? "in " + duration(since.negated()) : duration(since) + " ago";
    }

    /** The same of a timestamp in JSON; a dash if there is none. */
    public static String relative(String timestamp, Instant now) {
        return instant(timestamp).map(at -> relative(at, now)).orElse("-");
    }

    public static Optional<Instant> instant(String timestamp) {
        if (timestamp.isBlank()) {
            return Optional.empty();
        }
        try {
            return Optional.of(OffsetDateTime.parse(timestamp).toInstant());
        } catch (DateTimeException noTimestamp) {
            return Optional.empty();
        }
    }

    /** A number without digits that say nothing: 2, 0.25. */
    public static String number(double value) {
        return ReportText.number(value);
    }

    /** "512 MiB", "2.5 GiB". */
    public static String mebibytes(double mib) {
        return ReportText.mebibytes(mib);
    }

    /** "1 instance", "2 instances". */
    public static String count(long count, String noun) {
        return ReportText.count(count, noun);
    }

    /** Returns amounts as the flags take them: "cpus=2,mem=512". */
    public static String amounts(Map<String, Double> amounts) {
        return amounts.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + number(entry.getValue()))
                .collect(Collectors.joining(","));
    }
}
