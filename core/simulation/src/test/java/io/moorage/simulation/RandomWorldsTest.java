package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.engine.TestTier;
import io.moorage.wire.Encoding;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("simulation")
@Tag("slow")
class RandomWorldsTest {
    /** Chosen to cover every pair of features and all of {@link Reach#EXPECTED} with few worlds. */
    private static final List<Long> FIXED_SEEDS = List.of(11891L, 5L, 19L, 29L, 32L, 35L);

    /** How many seeds, counting from 1, run in addition. */
    private static final int MORE_SEEDS = TestTier.seeds(0, 40);

    private static final int SEEDS_MAX = 240;
    private static final Duration SEEDS_BUDGET = Duration.ofSeconds(20);

    @Test
    void shouldCombineEveryPairOfFeaturesInTheFixedSeeds() {
        var drawn = FIXED_SEEDS.stream().map(Feature::drawnFrom).toList();
        for (var one : Feature.values()) {
            assertThat(drawn).as("a world without %s", one).anyMatch(features -> !features.contains(one));
            for (var other : Feature.values()) {
                assertThat(drawn)
                        .as("a world with %s and %s", one, other)
                        .anyMatch(features -> features.contains(one) && features.contains(other));
            }
        }
    }

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES) // Enough for SEEDS_MAX worlds.
    void shouldKeepItsInvariantsInEveryWorldAndReachWhatItIsMeantToReach() {
        // given
        Set<String> reached = ConcurrentHashMap.newKeySet();

        // when
        live(FIXED_SEEDS.stream().mapToLong(Long::longValue), reached);

        // then
        assertThat(reached)
                .as("the fixed seeds preempt during a drain")
                .containsAnyOf("preemption while an agent is DRAINING", "drain of an agent with a preemption victim");

        reached.addAll(loseAnOfferedAgent());

        // when: a change to the engines can move a rare event to another seed
        live(LongStream.rangeClosed(1, MORE_SEEDS), reached);
        for (long seed = MORE_SEEDS + 1L; seed < SEEDS_MAX && !reached.containsAll(Reach.EXPECTED); seed++) {
            var missing = Reach.EXPECTED.stream()
                    .filter(event -> !reached.contains(event))
                    .toList();
            System.out.printf("Also running seed %d to reach %s. Update FIXED_SEEDS to save time.%n", seed, missing);
            live(LongStream.of(seed), reached);
        }

        // then
        assertThat(reached).containsAll(Reach.EXPECTED);
    }

    /** In a random world the HTTP framework answers offers at once, so they are almost never rescinded. */
    private static Set<String> loseAnOfferedAgent() {
        var cluster = new SimCluster(5, 2).withHttpScheduler(Encoding.PROTOBUF);
        cluster.http().orElseThrow().holdOffers();
        cluster.boot();
        cluster.runUntil(
                "an offer arrives",
                Duration.ofMinutes(1),
                () -> cluster.world().reached().containsKey("wire event OFFERS"));
        cluster.agents().forEach(SimAgent::kill);
        cluster.runUntil(
                "it is rescinded",
                Duration.ofMinutes(2),
                () -> cluster.world().reached().containsKey("wire event RESCIND"));
        return cluster.world().reached().keySet();
    }

    private static void live(LongStream seeds, Set<String> reached) {
        seeds.parallel()
                .forEach(seed -> reached.addAll(RandomWorld.live(seed).reached().keySet()));
    }

    /** The default tier is repeatable: without {@code --seeds}, it runs one fixed seed. */
    @Test
    void shouldKeepItsInvariantsInFreshWorlds() {
        // given
        long requested = Long.getLong("moorage.simulation.seeds", 0);
        long start = System.nanoTime();
        long first = TestTier.FULL || requested > 0 ? start : 9;
        long budgetNanos = TestTier.FULL ? SEEDS_BUDGET.toNanos() : 0;
        long count = 0;

        // when, then: a violated invariant throws
        do {
            RandomWorld.live(first + count++);
        } while (requested > 0 ? count < requested : System.nanoTime() - start < budgetNanos);
        System.out.printf("Ran %d random worlds in %.1f s%n", count, (System.nanoTime() - start) / 1e9);
    }

    /** Give the seed of a failure text to see it again: {@code -Dmoorage.simulation.seed=N}. */
    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES) // It shares the CPUs with the worlds of the other tests.
    void shouldLiveTheSameLifeTwice() {
        // given
        long seed = Long.getLong("moorage.simulation.seed", 19);

        // when
        var once = RandomWorld.live(seed);
        var twice = RandomWorld.live(seed);

        // then
        assertThat(once.traceLines()).isEqualTo(twice.traceLines());
        assertThat(once.reached()).isEqualTo(twice.reached());
    }
}
