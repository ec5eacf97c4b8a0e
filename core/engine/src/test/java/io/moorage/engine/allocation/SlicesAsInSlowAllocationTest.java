package io.moorage.engine.allocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.MinAllocatable;
import io.moorage.api.OfferSlice;
import io.moorage.api.Resources;
import io.moorage.api.Value.Ranges;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.TestTier;
import io.moorage.engine.scene.RandomPlay;
import io.moorage.engine.scene.Scene;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * As {@link SameAsSlowAllocationTest}, where frameworks want offers of a size or from a size on, hold no more of them than they may, and
 * not every resource counts in shares.
 */
@Tag("simulation")
class SlicesAsInSlowAllocationTest {
    private static final int SEEDS_MAX = 10;
    private static final int SEEDS = TestTier.seeds(2, SEEDS_MAX);
    private static final int STEPS = 100;
    private static final int OFFERS_MAX = 3;

    @ParameterizedTest
    @CsvSource({"false, 2147483647", "true, 2147483647", "false, 3", "true, 3"})
    void shouldMakeTheOffersThatTheSlowAllocationNames(boolean quotas, int offersMax) {
        // when
        long offers = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            offers += play(seed, new DrfAllocator(), quotas, offersMax);
        }

        // then
        assertThat(offers).isGreaterThan(SEEDS * 10L);
    }

    private static long play(long seed, Allocator allocator, boolean quotas, int offersMax) {
        var config = AllocationConfig.DEFAULT
                .withOffersMax(offersMax)
                .with(MinAllocatable.parse(seed % 2 == 0 ? "cpus:0.01|mem:32" : "cpus:0.6;mem:100"))
                .withFairShareExcluded(seed % 2 == 0 ? Set.of("cpus", "never.seen") : Set.of());
        var scene = new Scene(allocator, config);
        var watch = new SlowWatch(scene, "seed %d".formatted(seed));
        var play = new RandomPlay(scene, seed).withSlices();
        if (quotas) {
            play.withQuotas();
        }
        for (int step = 0; step < STEPS; step++) {
            play.step();
            watch.nothingIsLeftOut();
        }
        return watch.offers();
    }

    /** Mistakes in an allocator, each of which must be seen. */
    enum Mistake {
        NONE,
        /** Who wants a slice gets all. */
        SLICES_NOTHING,
        /** The rest of an agent waits until the slice is answered. */
        KEEPS_THE_REST,
        /** Somebody gets a slice that he refused. */
        SKIPS_A_FILTER_OF_A_SLICE,
        /** The same slice to two. */
        OFFERS_A_SLICE_TWICE,
        /** Somebody gets less than is worth an offer to him. */
        FORGETS_THE_MINIMUM,
        /** Shares count what they are not to count. */
        COUNTS_WHAT_IS_EXCLUDED,
        /** More than somebody may hold. */
        FORGETS_THE_BOUND;

        Plan plan(AllocationIndex index) {
            var plan = new Plan();
            var shares = index.shares().copy();
            if (this == COUNTS_WHAT_IS_EXCLUDED) {
                shares.total(index.accounts().total());
                shares.settle();
            }
            var turns = new Turns(index.claimants(), shares);
            var held = index.held().copy();
            if (this != FORGETS_THE_BOUND) {
                held.leave(turns);
            }
            index.agents().forEachDue(slot -> {
                var kinds = this == FORGETS_THE_MINIMUM
                        ? new FreeKinds(index, slot, index.filters()::refusing)
                        : new FreeKinds(index, slot);
                for (int leaf = next(turns, kinds); leaf >= 0; ) {
                    int claimant = turns.claimantOf(leaf);
                    var free = index.agents().free(slot);
                    var part = kinds.take(claimant).bundle();
                    part = this == SLICES_NOTHING
                            ? free.allocatableTo(
                                    index.claimants().claimant(claimant).role())
                            : part;
                    if (part.isEmpty()) {
                        return; // a slice that is not there, given by one who looked at nothing
                    }
                    plan.grant(slot, claimant, part);
                    turns.charge(leaf, index.dimensions().vector(part), 0, 1);
                    if (this != FORGETS_THE_BOUND) {
                        held.granted(claimant, List.of(turns));
                    }
                    if (this == OFFERS_A_SLICE_TWICE && index.slices().slices(claimant)) {
                        plan.grant(slot, claimant, part);
                        turns.charge(leaf, index.dimensions().vector(part), 0, 1);
                    }
                    if (this == KEEPS_THE_REST || this == SLICES_NOTHING) {
                        return;
                    }
                    leaf = next(turns, kinds);
                }
            });
            return plan;
        }

        private int next(Turns turns, FreeKinds kinds) {
            return turns.next(kinds.blocked(), this == SKIPS_A_FILTER_OF_A_SLICE ? leaf -> true : kinds::accepts);
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void shouldSeeAMistakeOfAnAllocator(Mistake mistake) {
        assertThatThrownBy(() -> play(mistake)).hasMessageStartingWith(SlowWatch.MISMATCH);
    }

    @Test
    void shouldSeeNoMistakeWhereNoneIs() {
        assertThatCode(() -> play(Mistake.NONE)).doesNotThrowAnyException();
    }

    private static void play(Mistake mistake) {
        // A mistake ends the loop at the first seed that exposes it.
        int seeds = mistake == Mistake.NONE ? SEEDS : SEEDS_MAX;
        for (long seed = 0; seed < seeds; seed++) {
            play(seed, mistake::plan, false, OFFERS_MAX);
        }
    }

    @Test
    void shouldReadMinimumsAsMesosDoes() {
        // given
        var either = MinAllocatable.parse("cpus:1|mem:256");
        var both = MinAllocatable.parse("cpus:1;mem:256");

        // when, then
        assertThat(either.reachedBy(Resources.of(1, 0, 0))).isTrue();
        assertThat(both.reachedBy(Resources.of(1, 255, 0))).isFalse();
        assertThat(both.reachedBy(Resources.of(1, 256, 0))).isTrue();
        assertThat(MinAllocatable.parse("").reachedBy(Resources.of(0, 0, 1))).isTrue();
        assertThat(MinAllocatable.parse("").reachedBy(Resources.NONE)).isFalse();
        assertThatThrownBy(() -> MinAllocatable.parse("cpus")).hasMessageContaining("cpus:0.01|mem:32");
    }

    @Test
    void shouldCutSlices() {
        // given
        var some = Resources.of(4, 1024, 0).with(Resources.PORTS, Ranges.of(31000, 31009));
        var amounts =
                Map.of(Resources.CPUS, Scalar.of(1), Resources.MEM, Scalar.of(128), Resources.PORTS, Scalar.of(3));
        var size = new OfferSlice(new TreeMap<>(amounts), 2);

        // when, then
        assertThat(size.cut(some)).contains(Resources.of(1, 128, 0).with(Resources.PORTS, Ranges.of(31000, 31002)));
        assertThat(size.cut(Resources.of(4, 1024, 0))).isEmpty();
        assertThat(size.cut(some.with(Resources.CPUS, Scalar.of(0.9)))).isEmpty();
    }
}
