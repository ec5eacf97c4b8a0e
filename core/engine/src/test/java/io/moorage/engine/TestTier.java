package io.moorage.engine;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/** Sizes seeded tests for the running tier. Tag a test that uses it "simulation", so that suite runs its long form. */
public final class TestTier {
    /** Whether this run is {@code ./moor test --full}. */
    public static final boolean FULL = Boolean.getBoolean("moorage.test.full");

    private TestTier() {}

    /** Returns the number of seeds to run in this tier. */
    public static int seeds(int byDefault, int full) {
        return FULL ? full : byDefault;
    }

    /**
     * Runs the chosen seeds, then the other seeds below the bound. The default tier stops once {@code covered} holds,
     * so it runs other seeds only if a change to the engine has moved a rare case away from the chosen ones.
     */
    public static void runSeeds(List<Long> chosen, int bound, BooleanSupplier covered, LongConsumer test) {
        chosen.forEach(test::accept);
        for (long seed = 0; seed < bound && (FULL || !covered.getAsBoolean()); seed++) {
            if (!chosen.contains(seed)) {
                test.accept(seed);
            }
        }
    }
}
