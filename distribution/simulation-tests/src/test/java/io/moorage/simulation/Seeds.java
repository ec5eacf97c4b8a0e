package io.moorage.simulation;

import java.time.Duration;
import java.util.stream.LongStream;

/** Chooses the seeds for the running test tier. */
final class Seeds {
    private static final boolean FULL = Boolean.getBoolean("moorage.test.full");

    private Seeds() {}

    /** Returns the number of fixed seeds to run in this tier. */
    static int count(int byDefault, int full) {
        return FULL ? full : byDefault;
    }

    /**
     * Returns as many new seeds as {@code --seeds} requests. Without that option, the full tier gets new seeds until
     * the budget is spent, and the default tier gets only seed 0.
     */
    static LongStream fresh(Duration budget) {
        long requested = Long.getLong("moorage.simulation.seeds", 0);
        long start = System.nanoTime();
        if (requested > 0) {
            return LongStream.range(start, start + requested);
        }
        return FULL
                ? LongStream.iterate(start, seed -> System.nanoTime() - start < budget.toNanos(), seed -> seed + 1)
                : LongStream.of(0);
    }
}
