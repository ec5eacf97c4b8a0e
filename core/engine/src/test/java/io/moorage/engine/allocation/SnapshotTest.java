package io.moorage.engine.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.TestTier;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Command.PlanAnswer;
import io.moorage.engine.offer.Allocators;
import io.moorage.engine.offer.Allocators.Outside;
import io.moorage.engine.scene.RandomPlay;
import io.moorage.engine.scene.Scene;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
class SnapshotTest {
    private static final int SEEDS = TestTier.seeds(3, 8);
    private static final int STEPS = 300;
    private static final int STEPS_OF_A_PLAN = 5;

    private final Deque<Asked> asked = new ArrayDeque<>();

    /** @param atOnce its values when it was taken */
    private record Asked(Snapshot snapshot, AllocationSnapshot atOnce) {}

    @Test
    void shouldShowTheClusterAsItWasHoweverLateItIsRead() {
        // when
        int refused = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            refused += play(seed);
        }

        // then
        assertThat(refused).isGreaterThan(SEEDS);
    }

    /** How often a snapshot had something that was refused. */
    private int play(long seed) {
        asked.clear();
        var outside =
                new Outside("late", snapshot -> asked.add(new Asked(snapshot, snapshot.values())), Duration.ofDays(1));
        var scene = new Scene(new Allocators(new DrfAllocator(), Optional.of(outside)), AllocationConfig.DEFAULT);
        var play = new RandomPlay(scene, seed).withQuotas().withRules();
        int refused = 0;
        for (int step = 0; step < STEPS; step++) {
            play.step();
            if (step % STEPS_OF_A_PLAN == 0 && !asked.isEmpty()) {
                var one = asked.remove();
                assertThat(one.snapshot().values())
                        .as("seed %d, step %d", seed, step)
                        .isEqualTo(one.atOnce());
                refused += one.atOnce().agents().stream()
                        .mapToInt(agent -> agent.refused().size())
                        .sum();
                var plan = new SnapshotDrf().plan(one.atOnce());
                scene.submit(new Command.PlanMade(one.snapshot().number(), new PlanAnswer.Planned(plan)));
            }
        }
        return refused;
    }
}
