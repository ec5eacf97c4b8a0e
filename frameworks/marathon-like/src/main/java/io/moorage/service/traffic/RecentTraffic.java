package io.moorage.service.traffic;

import java.util.NavigableMap;
import java.util.TreeMap;

/** The last 16 minutes of one release: counts for each second, and latency for each half minute. Times are epoch seconds. */
final class RecentTraffic {
    static final int SECONDS = 960;
    static final int LATENCY_STEP_SECONDS = 30;

    private final int[] requests = new int[SECONDS];
    private final int[] errors = new int[SECONDS];
    private final NavigableMap<Long, Latency> latencies = new TreeMap<>();
    /** The latest second in the two rings. */
    private long newest;

    RecentTraffic(long now) {
        newest = now;
    }

    void add(Sample sample, long second, long now) {
        moveTo(now);
        if (second > now - SECONDS) {
            int slot = slot(second);
            requests[slot] = Math.clamp(requests[slot] + sample.counts().requests(), 0, Integer.MAX_VALUE);
            errors[slot] = Math.clamp(errors[slot] + sample.counts().errors(), 0, Integer.MAX_VALUE);
            latencies.computeIfAbsent(step(second), absent -> new Latency()).add(sample.latency());
        }
    }

    /** Clears the seconds that the clock has passed, also if it was set back. */
    private void moveTo(long now) {
        long from = Math.min(newest, now);
        for (long i = 1; i <= Math.min(SECONDS, Math.abs(now - newest)); i++) {
            requests[slot(from + i)] = 0;
            errors[slot(from + i)] = 0;
        }
        newest = now;
        latencies.headMap(step(now - SECONDS), false).clear();
        latencies.tailMap(now, false).clear();
    }

    /** Returns the counts from a second up to, but without, another. */
    Counts counts(long from, long to) {
        long allRequests = 0;
        long allErrors = 0;
        for (long second = Math.max(from, newest - SECONDS + 1); second < Math.min(to, newest + 1); second++) {
            allRequests += requests[slot(second)];
            allErrors += errors[slot(second)];
        }
        return new Counts(allRequests, allErrors);
    }

    /** Adds the latency of the half minutes that overlap a period to a histogram. */
    void addLatency(long from, long to, Latency sum) {
        latencies.subMap(step(from), Math.max(step(from), to)).values().forEach(sum::add);
    }

    private static int slot(long second) {
        return Math.floorMod(second, SECONDS);
    }

    private static long step(long second) {
        return second - Math.floorMod(second, LATENCY_STEP_SECONDS);
    }
}
