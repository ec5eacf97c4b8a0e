package io.moorage.service.traffic;

import java.time.Instant;
import java.util.Optional;

/** The figures of one release of a workload: totals since this scheduler started, and the recent minutes. */
final class ReleaseTraffic {
    final Optional<Instant> release;
    final Latency totalLatency = new Latency();
    Counts total = Counts.NONE;
    Instant reportedAt;

    /** Empty while the release is idle, to save memory. */
    private Optional<RecentTraffic> recent = Optional.empty();

    ReleaseTraffic(Optional<Instant> release, Instant now) {
        this.release = release;
        reportedAt = now;
    }

    void add(Sample sample, Instant at, Instant now) {
        total = total.plus(sample.counts());
        totalLatency.add(sample.latency());
        reportedAt = now;
        recent = recent.or(() -> Optional.of(new RecentTraffic(now.getEpochSecond())));
        recent.orElseThrow().add(sample, at.getEpochSecond(), now.getEpochSecond());
    }

    /** Drops the recent minutes once they have no request. Returns whether that is so. */
    boolean expire(Instant now) {
        if (Math.abs(now.getEpochSecond() - reportedAt.getEpochSecond()) > RecentTraffic.SECONDS) {
            recent = Optional.empty();
        }
        return recent.isEmpty();
    }

    Counts counts(long fromSecond, long toSecond) {
        return recent.map(known -> known.counts(fromSecond, toSecond)).orElse(Counts.NONE);
    }

    void addLatency(long fromSecond, long toSecond, Latency sum) {
        recent.ifPresent(known -> known.addLatency(fromSecond, toSecond, sum));
    }
}
