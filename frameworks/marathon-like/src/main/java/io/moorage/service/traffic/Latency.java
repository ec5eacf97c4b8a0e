package io.moorage.service.traffic;

import java.util.Arrays;
import java.util.OptionalDouble;
import java.util.stream.LongStream;

/** A histogram of the times until responses began. Its buckets are the proxy's: ten for each power of ten, from 0.1 ms to 100 s. */
public final class Latency {
    private static final long[] BOUNDS_MICROS = LongStream.iterate(1, scale -> scale * 10)
            .flatMap(scale -> LongStream.of(100, 125, 150, 200, 250, 300, 400, 500, 600, 800)
                    .map(step -> step * scale))
            .limit(61)
            .toArray();

    /** The counts from the bucket {@link #first} on, because a service uses few buckets. The last bucket has no bound. */
    private long[] counts = {};

    private int first;
    private double sumMicros;

    /** Adds responses that took at most this long. */
    void add(long boundMicros, long count) {
        int found = Arrays.binarySearch(BOUNDS_MICROS, boundMicros);
        addToBucket(found >= 0 ? found : -found - 1, count);
    }

    void addToSum(long micros) {
        sumMicros += (double) micros;
    }

    void add(Latency other) {
        for (int i = 0; i < other.counts.length; i++) {
            addToBucket(other.first + i, other.counts[i]);
        }
        sumMicros += other.sumMicros;
    }

    private void addToBucket(int bucket, long count) {
        if (counts.length == 0) {
            first = bucket;
        }
        if (bucket < first || bucket >= first + counts.length) {
            int from = Math.min(first, bucket);
            var wider = new long[Math.max(first + counts.length, bucket + 1) - from];
            System.arraycopy(counts, 0, wider, first - from, counts.length);
            counts = wider;
            first = from;
        }
        counts[bucket - first] += count;
    }

    long count() {
        return Arrays.stream(counts).sum();
    }

    /** Returns the number of responses that took at most one of the buckets' bounds. */
    long countUpTo(long boundMicros) {
        int buckets = Arrays.binarySearch(BOUNDS_MICROS, boundMicros) + 1 - first;
        return Arrays.stream(counts, 0, Math.clamp(buckets, 0, counts.length)).sum();
    }

    double sumSeconds() {
        return sumMicros / 1e6;
    }

    /** Returns the bound of the bucket with a percentile, which is at most a third too high. Empty without responses. */
    public OptionalDouble percentileMillis(int percent) {
        long left = Math.ceilDiv(count() * percent, 100);
        for (int i = 0; left > 0; i++) {
            left -= counts[i];
            if (left <= 0) {
                return OptionalDouble.of(BOUNDS_MICROS[Math.min(first + i, BOUNDS_MICROS.length - 1)] / 1e3);
            }
        }
        return OptionalDouble.empty();
    }
}
