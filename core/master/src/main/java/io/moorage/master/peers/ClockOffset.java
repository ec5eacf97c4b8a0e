package io.moorage.master.peers;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Compares another host's clock with this master's. */
public final class ClockOffset {
    /** Smaller differences are not reported. */
    private static final Duration REPORTED_MIN = Duration.ofMinutes(1);

    private ClockOffset() {}

    /**
     * Returns how far the other clock is at least ahead, or behind if negative. It is empty if the clocks nearly agree.
     * The other host read its clock at some time during the round trip, so a slow response never counts as a difference.
     */
    public static Optional<Duration> of(long otherMillis, Instant receivedAt, Duration roundTrip) {
        var ahead = Duration.between(receivedAt, Instant.ofEpochMilli(otherMillis));
        if (ahead.isPositive()) {
            return Optional.of(ahead).filter(offset -> offset.compareTo(REPORTED_MIN) >= 0);
        }
        return Optional.of(ahead.plus(roundTrip)).filter(offset -> offset.compareTo(REPORTED_MIN.negated()) <= 0);
    }
}
