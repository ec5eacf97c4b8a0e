package io.moorage.engine.allocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.moorage.api.Quota;
import io.moorage.api.Role;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.Sorters;
import io.moorage.engine.Sorters.Sorter;
import io.moorage.engine.TestTier;
import io.moorage.engine.scene.RandomPlay;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.DecidedRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** As {@link SameAsSlowAllocationTest}, where turns are drawn; and they are drawn as weights say. */
@Tag("simulation")
class RandomTurnsAsInSlowAllocationTest {
    private static final int SEEDS = TestTier.seeds(2, 6);
    private static final int STEPS = 100;
    private static final int TURNS = 20_000;

    @ParameterizedTest
    @CsvSource({"RANDOM, DRF", "DRF, RANDOM", "RANDOM, RANDOM"})
    void shouldMakeTheOffersThatTheSlowAllocationNames(Sorter roles, Sorter frameworks) {
        // when
        long offers = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            var scene =
                    new Scene(new DrfAllocator(), AllocationConfig.DEFAULT.with(new Sorters(roles, frameworks, seed)));
            var watch = new SlowWatch(scene, "seed %d".formatted(seed));
            var play = new RandomPlay(scene, seed).withSlices();
            if (seed % 2 == 0) {
                play.withQuotas();
            }
            for (int step = 0; step < STEPS; step++) {
                play.step();
                watch.nothingIsLeftOut();
            }
            offers += watch.offers();
        }

        // then
        assertThat(offers).isGreaterThan(SEEDS * 10L);
    }

    @Test
    void shouldDrawAsOftenAsWeightsSay() {
        // given
        var tree = new ShareTree(new Dimensions());
        int heavy = tree.addClaimant(0, "heavy", "f");
        int light = tree.addClaimant(1, "light", "g");
        tree.want(heavy, true);
        tree.want(light, true);
        var role = new Role("heavy");
        tree.weigh(Map.of(role, new DecidedRole(role, 3, Quota.NONE, Optional.empty())));
        tree.sorted(new Sorters(Sorter.RANDOM, Sorter.RANDOM, 0), 17);
        tree.settle();

        // when
        var plan = tree.copy();
        int heavys = 0;
        int inARow = 0;
        int before = -1;
        for (int turn = 0; turn < TURNS; turn++) {
            int leaf = plan.first();
            heavys += leaf == heavy ? 1 : 0;
            inARow += leaf == before ? 1 : 0;
            before = leaf;
            plan.charge(leaf, new long[0], 0, 1);
        }

        // then: three of four, and whoever was before: 0.75 * 0.75 + 0.25 * 0.25 in a row
        assertThat((double) heavys / TURNS).isCloseTo(0.75, within(0.02));
        assertThat((double) inARow / TURNS).isCloseTo(0.625, within(0.02));
    }

    @Test
    void shouldDrawTheSameWithTheSameSeedAlone() {
        assertThat(turns(17)).isEqualTo(turns(17)).isNotEqualTo(turns(18));
    }

    private static List<Integer> turns(long seed) {
        var tree = new ShareTree(new Dimensions());
        for (int claimant = 0; claimant < 10; claimant++) {
            tree.want(tree.addClaimant(claimant, "role", "f" + claimant), true);
        }
        tree.sorted(new Sorters(Sorter.DRF, Sorter.RANDOM, 0), seed);
        tree.settle();
        var plan = tree.copy();
        var turns = new ArrayList<Integer>();
        for (int turn = 0; turn < 50; turn++) {
            turns.add(plan.first());
            plan.charge(turns.getLast(), new long[0], 0, 1);
        }
        return turns;
    }
}
