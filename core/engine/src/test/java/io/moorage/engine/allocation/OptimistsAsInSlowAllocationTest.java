package io.moorage.engine.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.engine.AllocationConfig;
import io.moorage.engine.TestTier;
import io.moorage.engine.scene.RandomPlay;
import io.moorage.engine.scene.Scene;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** As {@link SameAsSlowAllocationTest}, where frameworks share their offers: who may accept each, too. */
@Tag("simulation")
class OptimistsAsInSlowAllocationTest {
    private static final int SEEDS = TestTier.seeds(2, 8);
    private static final int STEPS = 100;

    @ParameterizedTest
    @CsvSource({"false, false, 2147483647", "true, false, 2147483647", "false, true, 3", "true, true, 3"})
    void shouldShareEachOfferWithThoseThatTheSlowAllocationNames(boolean quotas, boolean rules, int offersMax) {
        // when
        long shared = 0;
        long joined = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            var watch = play(seed, quotas, rules, offersMax);
            shared += watch.shared();
            joined += watch.joined();
        }

        // then
        assertThat(shared).isPositive();
        assertThat(joined).isPositive();
    }

    private static SlowWatch play(long seed, boolean quotas, boolean rules, int offersMax) {
        var scene = new Scene(new DrfAllocator(), AllocationConfig.DEFAULT.withOffersMax(offersMax));
        var watch = new SlowWatch(scene, "seed %d".formatted(seed));
        var play = new RandomPlay(scene, seed).withOptimists();
        if (quotas) {
            play.withQuotas();
        }
        if (rules) {
            play.withRules().withKinds();
        }
        for (int step = 0; step < STEPS; step++) {
            play.step();
            watch.nothingIsLeftOut();
        }
        return watch;
    }
}
