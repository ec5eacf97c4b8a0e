package io.moorage.master.usage.history;

import java.time.Duration;
import java.util.stream.Stream;

/** The lengths of stored intervals, finest first, and how long each is kept. Times are epoch milliseconds. */
public enum Resolution {
    TEN_SECONDS(Duration.ofSeconds(10), Duration.ofMinutes(20)),
    MINUTE(Duration.ofMinutes(1), Duration.ofHours(2)),
    TEN_MINUTES(Duration.ofMinutes(10), Duration.ofHours(26)),
    HOUR(Duration.ofHours(1), Duration.ofDays(8)),
    DAY(Duration.ofDays(1), Duration.ofDays(400));

    private final long millis;
    private final long retentionMillis;

    Resolution(Duration length, Duration retention) {
        millis = length.toMillis();
        retentionMillis = retention.toMillis();
    }

    /** Returns the finest resolution that still has the given time. */
    static Resolution at(long time, long now) {
        return Stream.of(values())
                .filter(resolution -> resolution.keeps(time, now))
                .findFirst()
                .orElse(DAY);
    }

    public long millis() {
        return millis;
    }

    /** Returns the start of the interval that contains the time. */
    public long start(long time) {
        return Math.floorDiv(time, millis) * millis;
    }

    long end(long time) {
        return start(time) + millis;
    }

    boolean keeps(long time, long now) {
        return end(time) > now - retentionMillis;
    }
}
