package io.moorage.master.usage.report;

import io.moorage.master.server.Times;
import java.time.Duration;
import java.time.Instant;

/** A requested period, in epoch milliseconds. */
record TimeRange(long from, long to, long now) {
    static TimeRange of(UsageParameters parameters, Instant now) {
        var to = parameters.take("to").map(text -> Times.parse(text, now)).orElse(now);
        var from = parameters.take("from").map(text -> Times.parse(text, now)).orElse(to.minus(Duration.ofDays(1)));
        if (!from.isBefore(to)) {
            throw new IllegalArgumentException(
                    "The period must start before it ends; got %s to %s.".formatted(from, to));
        }
        return new TimeRange(from.toEpochMilli(), to.toEpochMilli(), now.toEpochMilli());
    }
}
