package io.moorage.engine.allocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.engine.TestTier;
import io.moorage.engine.scene.RandomPlay;
import io.moorage.engine.scene.Scene;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** As {@link SameAsSlowAllocationTest}, where some of agents may be taken back and volumes are shared. */
@Tag("simulation")
class KindsAsInSlowAllocationTest {
    private static final int SEEDS_MAX = 60;
    private static final int SEEDS = TestTier.seeds(6, SEEDS_MAX);
    private static final int STEPS = 150;

    @Test
    void shouldMakeTheOffersThatTheSlowAllocationNames() {
        // given
        var shared = new AtomicInteger();
        var revocable = new AtomicInteger();

        // when
        for (long seed = 0; seed < SEEDS; seed++) {
            play(seed, new DrfAllocator(), shared, revocable);
        }

        // then
        assertThat(shared.get()).as("states in which two hold one volume").isGreaterThan(20 * SEEDS / SEEDS_MAX);
        assertThat(revocable.get())
                .as("states with an offer of what is revocable")
                .isGreaterThan(200 * SEEDS / SEEDS_MAX);
    }

    private static void play(long seed, Allocator allocator, AtomicInteger shared, AtomicInteger revocable) {
        var scene = new Scene(allocator);
        var watch = new SlowWatch(scene, "seed %d".formatted(seed));
        var play = new RandomPlay(scene, seed).withKinds();
        if (seed % 3 == 0) {
            play.withQuotas();
        }
        if (seed % 4 == 0) {
            play.withSlices();
        }
        for (int step = 0; step < STEPS; step++) {
            play.step();
            watch.nothingIsLeftOut();
            var offers = scene.state().live().offers().all();
            revocable.addAndGet(
                    offers.stream()
                                    .anyMatch(offer -> !offer.resources()
                                                    .special()
                                                    .isEmpty()
                                            && !offer.resources().revocable().isEmpty())
                            ? 1
                            : 0);
            shared.addAndGet(
                    scene.state().agents().stream()
                                    .anyMatch(agent -> held(scene, agent.id(), agent.used()).shared().special().stream()
                                            .anyMatch(volume -> volume.count() > 1))
                            ? 1
                            : 0);
        }
    }

    private static Resources held(Scene scene, AgentId agent, Resources used) {
        return scene.state().live().offers().all().stream()
                .filter(offer -> offer.agentId().equals(agent))
                .map(offer -> offer.resources())
                .reduce(used, Resources::plus);
    }

    /** Mistakes in an allocator, each of which must be seen. */
    enum Mistake {
        /** Who does not know what is revocable or shared gets it all the same. */
        GIVES_UNKNOWN_KINDS,
        /** What is shared is the first one's alone. */
        SHARES_NOTHING;

        Plan plan(AllocationIndex index) {
            var plan = new Plan();
            var turns = new Turns(index.claimants(), index.shares());
            index.agents().forEachDue(slot -> {
                var kinds = new FreeKinds(index, slot);
                var left = index.agents().free(slot);
                for (int leaf = turns.next(kinds.blocked(), kinds::accepts); leaf >= 0; ) {
                    int claimant = turns.claimantOf(leaf);
                    var part = kinds.take(claimant).bundle();
                    if (this == GIVES_UNKNOWN_KINDS) {
                        part = left.allocatableTo(
                                index.claimants().claimant(claimant).role());
                    } else {
                        part = left.intersect(part);
                        left = left.minusUpTo(part);
                    }
                    plan.grant(slot, claimant, part);
                    turns.charge(leaf, index.dimensions().vector(part), 0, 1);
                    leaf = this == GIVES_UNKNOWN_KINDS ? -1 : turns.next(kinds.blocked(), kinds::accepts);
                }
            });
            return plan;
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldSeeAMistakeOfAnAllocator(Mistake mistake) {
        assertThatThrownBy(() -> {
                    for (long seed = 1; seed < SEEDS_MAX; seed += 3) { // without quotas, which these know nothing of
                        play(seed, mistake::plan, new AtomicInteger(), new AtomicInteger());
                    }
                })
                .hasMessageStartingWith(SlowWatch.MISMATCH);
    }
}
