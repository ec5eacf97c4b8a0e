package io.moorage.engine.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.engine.TestTier;
import io.moorage.engine.scene.RandomPlay;
import io.moorage.engine.scene.Scene;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
class FairnessCheckTest {
    private static final int SEEDS = TestTier.seeds(8, 40);
    private static final int STEPS = 120;

    private final List<String> problems = new ArrayList<>();

    private void play(Allocator allocator) {
        for (long seed = 0; seed < SEEDS; seed++) {
            var play = new RandomPlay(
                            new Scene(index -> {
                                var plan = allocator.plan(index);
                                problems.addAll(index.unfair(plan));
                                return plan;
                            }),
                            seed)
                    .withKinds();
            if (seed % 2 == 0) {
                play.withSlices();
            }
            for (int step = 0; step < STEPS; step++) {
                play.step();
            }
        }
    }

    @Test
    void shouldFindNothingInPlansByFairShare() {
        // when
        play(new DrfAllocator());

        // then
        assertThat(problems).isEmpty();
    }

    /** The first of all who may have it gets it, whoever is furthest behind. */
    @Test
    void shouldFindWhoWasPassedOver() {
        // when
        play(index -> {
            var plan = new Plan();
            index.agents().forEachDue(slot -> {
                var free = index.agents().free(slot);
                for (int claimant = 0; claimant < index.claimants().numbers(); claimant++) {
                    if (index.claimants().known(claimant)
                            && index.claimants().wants(claimant)
                            && index.mayHave(claimant, slot, free)) {
                        plan.grant(slot, claimant, index.slices().of(claimant, index.usable(claimant, free)));
                        return;
                    }
                }
            });
            return plan;
        });

        // then
        assertThat(problems).isNotEmpty();
    }
}
