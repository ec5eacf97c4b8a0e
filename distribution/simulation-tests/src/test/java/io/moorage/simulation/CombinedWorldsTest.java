package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Preemption, hand-over, holds, reclaim and node pools in one cluster, judged by what the hosts run and the cloud bills. */
@Tag("slow")
class CombinedWorldsTest {
    /** The first ten found faults of the product. A change of the draws needs new seeds. */
    private static final List<Long> FIXED_SEEDS = List.of(
            1958L, 3194L, 4513L, 2799L, 2627L, 1567L, 178L, 461L, 765L, 1142L, 1228L, 1365L, 1258L, 75L, 4219L, 25L,
            61L);

    private static final int SEEDS = 5_000;

    private static final List<String> SITUATIONS = List.of(
            "preempted ARRAY",
            "preempted GANG",
            "hand-over",
            "third eviction",
            "eviction for another role",
            "notice",
            "drain",
            "instance moved to a new machine",
            "rented gpu",
            "rented broken2",
            "idle machine in the way",
            "machine lacks a port",
            "busy machine beyond the limits");

    private final Set<String> reached = ConcurrentHashMap.newKeySet();

    @Test
    void shouldPassTheFixedSeedsAndReachEverySituation() {
        FIXED_SEEDS.forEach(this::run);

        assertThat(reached).containsAll(SITUATIONS);
    }

    /** The properties choose the first seed and the number of seeds. */
    @Test
    @Tag("full")
    @Tag("simulation")
    void shouldPassASweep() {
        var first = Long.getLong("moorage.simulation.seed");
        long count = Long.getLong("moorage.simulation.seeds", first == null ? SEEDS : 1);

        var failures = Sweep.run(first == null ? 1 : first, count, this::run, System.out);

        assertThat(failures).as("failing seeds").isEmpty();
        if (count >= SEEDS) {
            assertThat(reached).containsAll(SITUATIONS);
        }
    }

    private void run(long seed) {
        reached.addAll(new CombinedWorld(seed).run().reached().keySet());
    }
}
