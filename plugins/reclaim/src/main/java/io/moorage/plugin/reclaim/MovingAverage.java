package io.moorage.plugin.reclaim;

import java.time.Duration;

/** An exponential moving average whose result does not depend on the sampling interval. */
final class MovingAverage {
    private MovingAverage() {}

    static double next(double average, double value, Duration interval, Duration timeConstant) {
        return value + (average - value) * Math.exp(-(double) interval.toNanos() / timeConstant.toNanos());
    }
}
