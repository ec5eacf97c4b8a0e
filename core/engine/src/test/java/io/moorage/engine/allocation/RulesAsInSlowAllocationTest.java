package io.moorage.engine.allocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.FaultDomain;
import io.moorage.api.OfferConstraints;
import io.moorage.api.OfferConstraints.Constraint;
import io.moorage.api.OfferConstraints.Hostname;
import io.moorage.api.OfferConstraints.TextEquals;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.TestTier;
import io.moorage.engine.rule.OfferRule.AgentTest;
import io.moorage.engine.rule.OfferRules;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.RandomMachines;
import io.moorage.engine.scene.RandomPlay;
import io.moorage.engine.scene.Scene;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** As {@link SameAsSlowAllocationTest}, where agents differ and frameworks say of which of them they want offers. */
@Tag("simulation")
class RulesAsInSlowAllocationTest {
    private static final AllocationConfig CONFIG = new AllocationConfig(true, Optional.of(new FaultDomain("eu", "0")));
    private static final int SEEDS_MAX = 20;
    private static final int SEEDS = TestTier.seeds(3, SEEDS_MAX);
    private static final int STEPS = 100;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldMakeTheOffersThatTheSlowAllocationNames(boolean quotas) {
        // when
        long offers = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            offers += play(seed, new DrfAllocator(), quotas);
        }

        // then
        assertThat(offers).isGreaterThan(SEEDS * 10L);
    }

    @Test
    void shouldOfferRentedAgentsAsTheSlowAllocationDoes() {
        long offers = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            var scene = new Scene(new DrfAllocator(), CONFIG);
            var watch = new SlowWatch(scene, "seed %d".formatted(seed));
            var play = seed % 2 == 0 ? new RandomPlay(scene, seed) : new RandomPlay(scene, seed).withQuotas();
            var machines = new RandomMachines(scene, play, seed);
            for (int step = 0; step < STEPS; step++) {
                play.step();
                machines.step();
                watch.nothingIsLeftOut();
            }
            offers += watch.offers();
        }

        assertThat(offers).isGreaterThan(SEEDS * 10L);
    }

    private static long play(long seed, Allocator allocator, boolean quotas) {
        var scene = new Scene(allocator, CONFIG);
        var watch = new SlowWatch(scene, "seed %d".formatted(seed));
        var play = new RandomPlay(scene, seed).withRules();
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
        SKIPS_THE_GPU_RULE,
        SKIPS_THE_REGION_RULE,
        SKIPS_THE_CONSTRAINTS,
        /** One constraint that does not hold bars, whatever other groups say. */
        ANDS_THE_GROUPS;

        private boolean bars(AgentTest test, int slot, AllocationIndex index) {
            var kind = test.getClass().getSimpleName();
            boolean passes = test.passes(index.eligibility().agent(slot));
            return switch (this) {
                case NONE -> !passes;
                case SKIPS_THE_GPU_RULE -> !passes && !kind.equals("NoGpus");
                case SKIPS_THE_REGION_RULE -> !passes && !kind.equals("Near");
                case SKIPS_THE_CONSTRAINTS -> !passes && !kind.equals("CompiledConstraints");
                case ANDS_THE_GROUPS ->
                    !passes
                            || (kind.equals("CompiledConstraints")
                                    && !test.reason(index.eligibility().agent(slot))
                                            .endsWith("but ."));
            };
        }

        Plan plan(AllocationIndex index) {
            var plan = new Plan();
            var shares = index.shares().copy();
            index.agents().forEachDue(slot -> {
                var kinds = new FreeKinds(index, slot, index.filters()::refusing);
                for (int leaf = next(index, shares, kinds, slot); leaf >= 0; ) {
                    int claimant = shares.claimantOf(leaf);
                    var part = kinds.take(claimant).bundle();
                    plan.grant(slot, claimant, part);
                    shares.charge(leaf, index.dimensions().vector(part), 0, 1);
                    leaf = next(index, shares, kinds, slot);
                }
            });
            return plan;
        }

        private int next(AllocationIndex index, ShareTree shares, FreeKinds kinds, int slot) {
            return shares.first(
                    kinds.blocked(),
                    leaf -> index.eligibility().asked(shares.claimantOf(leaf)).stream()
                            .noneMatch(test -> bars(test, slot, index)));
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
            play(seed, mistake::plan, false);
        }
    }

    @Test
    void shouldTellHostsApartOnlyWhileSomebodyReadsTheirNames() {
        // given
        var eligibility = new Eligibility();
        var rules = OfferRules.of(CONFIG);
        var scene = new Scene();
        for (int i = 0; i < 100; i++) {
            var agent = new FakeAgent(scene, "host" + i).register();
            eligibility.put(i, scene.live(agent.id()).info());
        }
        assertThat(eligibility.classes()).isEqualTo(1);

        // when
        var choosy = new FakeFramework(scene, "choosy")
                .wanting(OfferConstraints.all(new Constraint(new Hostname(), new TextEquals("host7"))))
                .subscribe();
        var info = scene.state().live().framework(choosy.id()).orElseThrow().info();
        eligibility.ask(70, rules.tests(info, info.roles().getFirst()));

        // then
        assertThat(eligibility.classes()).isEqualTo(100);
        assertThat(Bits.holds(eligibility.barred(7), 70)).isFalse();
        assertThat(Bits.holds(eligibility.barred(8), 70)).isTrue();
        eligibility.ask(70, List.of());
        assertThat(eligibility.classes()).isEqualTo(1);
        assertThat(Bits.isEmpty(eligibility.barred(8))).isTrue();
    }
}
