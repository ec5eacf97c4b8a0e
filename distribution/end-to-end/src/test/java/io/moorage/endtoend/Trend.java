package io.moorage.endtoend;

import java.util.List;

/**
 * The course of one measure of one process: the medians of the last three quarters of its samples. The first quarter is warm-up.
 */
record Trend(long early, long middle, long late) {
    static final int SAMPLES_MIN = 12;

    /** The part of a measure that it may grow by, besides a fixed amount. */
    private static final double RELATIVE_TOLERANCE = 0.04;

    /** The samples must be about evenly spaced. */
    static Trend of(List<Long> samples) {
        if (samples.size() < SAMPLES_MIN) {
            throw new IllegalArgumentException(
                    "A trend needs %d samples; got %d.".formatted(SAMPLES_MIN, samples.size()));
        }
        return new Trend(median(samples, 1), median(samples, 2), median(samples, 3));
    }

    private static long median(List<Long> samples, int quarter) {
        var sorted = samples.subList(samples.size() * quarter / 4, samples.size() * (quarter + 1) / 4).stream()
                .sorted()
                .toList();
        return sorted.get(sorted.size() / 2);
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
