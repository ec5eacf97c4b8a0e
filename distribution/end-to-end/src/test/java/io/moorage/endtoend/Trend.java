package io.moorage.endtoend;

import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The course of one measure of one process: the levels of the last three quarters of its samples. The first quarter is warm-up.
 */
record Trend(long early, long middle, long late) {
    static final int SAMPLES_MIN = 12;

    /** The part of a measure that it may grow by, besides a fixed amount. */
    private static final double RELATIVE_TOLERANCE = 0.04;

    /** Takes each quarter's median. The samples must be about evenly spaced. */
    static Trend of(List<Long> samples) {
        return of(samples, sorted -> sorted.get(sorted.size() / 2));
    }

    private static Trend of(List<Long> samples, ToLongFunction<List<Long>> level) {
        if (samples.size() < SAMPLES_MIN) {
            throw new IllegalArgumentException(
                    "A trend needs %d samples; got %d.".formatted(SAMPLES_MIN, samples.size()));
        }
        return new Trend(
                level.applyAsLong(sorted(samples, 1)),
                level.applyAsLong(sorted(samples, 2)),
                level.applyAsLong(sorted(samples, 3)));
    }

    /** Takes each quarter's minimum, for a measure that bursts of work raise for minutes. A leak raises the minimum too. */
    static Trend ofMinimums(List<Long> samples) {
        return of(samples, List::getFirst);
    }

    private static List<Long> sorted(List<Long> samples, int quarter) {
        return samples.subList(samples.size() * quarter / 4, samples.size() * (quarter + 1) / 4).stream()
                .sorted()
                .toList();
    }

    /** Returns how much the measure may grow from the early to the late samples. */
    long tolerance(long fixed, int factor) {
        return factor * (fixed + Math.round(early * RELATIVE_TOLERANCE));
    }

    /** A single step, as of a pool that is created late, is not growth. Each half must add a quarter of the tolerance. */
    boolean keepsGrowing(long tolerance) {
        return late - early > tolerance && 4 * Math.min(middle - early, late - middle) > tolerance;
    }
}
