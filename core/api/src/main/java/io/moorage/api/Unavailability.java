package io.moorage.api;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A period during which resources cannot be used, as in Mesos' {@code Unavailability}.
 *
 * @param duration the length of the period, or empty if unknown
 */
@Experimental
public record Unavailability(Instant start, Optional<Duration> duration) {
    private static final Instant EARLIEST = Instant.EPOCH;
    private static final Instant LATEST = Instant.parse("2200-01-01T00:00:00Z");
    private static final Duration LONGEST = Duration.ofDays(36_500);

    public Unavailability {
        if (duration.filter(Duration::isNegative).isPresent()) {
            throw new IllegalArgumentException("The duration must not be negative; got %s.".formatted(duration.get()));
        }
        if (start.isBefore(EARLIEST)
                || start.isAfter(LATEST)
                || duration.filter(time -> time.compareTo(LONGEST) > 0).isPresent()) {
            throw new IllegalArgumentException(
                    "An unavailability must start between %s and %s and last at most %d days; got start %s, duration %s."
                            .formatted(
                                    EARLIEST,
                                    LATEST,
                                    LONGEST.toDays(),
                                    start,
                                    duration.map(Duration::toString).orElse("open")));
        }
    }

    /** Returns the end of the period, or empty if the duration is unknown. */
    public Optional<Instant> end() {
        return duration.map(start::plus);
    }

    @Override
    public String toString() {
        return "from " + start + end().map(at -> " until " + at).orElse("");
    }
}
