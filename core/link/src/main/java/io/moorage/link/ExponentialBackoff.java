package io.moorage.link;

import java.time.Duration;

/** A delay that starts at {@code first} and doubles up to {@code max}. The caller keeps the current delay. */
public record ExponentialBackoff(Duration first, Duration max) {
    /** The delay before an agent reconnects to a master. */
    public static final ExponentialBackoff RECONNECT =
            new ExponentialBackoff(Duration.ofMillis(100), Duration.ofSeconds(5));

    /** The delay before an unacknowledged status update is sent again, as in Mesos. */
    public static final ExponentialBackoff RESEND =
            new ExponentialBackoff(Duration.ofSeconds(10), Duration.ofMinutes(10));

    /** Returns the delay that follows the given one. */
    public Duration after(Duration delay) {
        var doubled = delay.multipliedBy(2);
        return doubled.compareTo(max) < 0 ? doubled : max;
    }
}
