package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value;
import io.moorage.engine.TestTier;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
@Tag("slow")
class ReclaimWorldsTest {
    private static final Role LIMITED = new Role("limited");
    private static final Duration WEEK = Duration.ofDays(7);

    @Test
    void shouldPlaceAllRegularTasksAndRespectLimitsThroughFaults() {
        for (int seed = 1; seed <= TestTier.seeds(2, 40); seed++) {
            // given
            var cluster = new SimCluster(seed, 2)
                    .keepRunning("web", "run")
                    .keepRunning("db", LIMITED, "run", WEEK)
                    .keepRunning(revocable("spot", Role.DEFAULT))
                    .keepRunning(revocable("capped", LIMITED));
            if (seed % 2 == 0) {
                cluster.withFollower();
            }
            var world = cluster.boot().world();
            var estimators = cluster.agents().stream()
                    .map(agent -> new SimReclaim(world, agent).start())
                    .toList();
            cluster.run(Duration.ofSeconds(5));
            var limit = new TreeMap<>(Map.of(Resources.CPUS, Value.Scalar.of(2)));
            cluster.master().setQuotas(Map.of(LIMITED, new Quota(new TreeMap<>(), limit)));
            cluster.run(Duration.ofSeconds(5));

            // when
            var faults = new Weather(cluster);
            faults.blow(Duration.ofMillis(100), Duration.ofSeconds(30));
            for (int minute = 0; minute < 4; minute++) {
                cluster.want("spot", 40);
                cluster.want("capped", 10);
                cluster.want("web", world.below(12));
                cluster.want("db", world.below(5));
                cluster.run(Duration.ofMinutes(1));
            }
            faults.calm();
            cluster.heal();
            estimators.forEach(SimReclaim::steady);
            cluster.run(Duration.ofMinutes(7));
            int slots = cluster.agents().stream()
                    .mapToInt(agent -> (int) (agent.info().resources().units(Resources.CPUS) * 2))
                    .sum();
            cluster.want("db", 3);
            cluster.want("web", slots - 3);
            cluster.run(Duration.ofMinutes(12));

            // then
            assertThat(cluster.running("web")).as("seed %d", seed).isEqualTo(slots - 3);
            assertThat(cluster.running("db")).as("seed %d", seed).isEqualTo(3);
            assertThat(cluster.running("capped")).as("seed %d", seed).isLessThanOrEqualTo(1);
            assertThat(cluster.running("spot")).as("seed %d", seed).isPositive();
            assertThat(world.reached()).as("seed %d", seed).containsKey("change ReclaimEstimated");
            cluster.want("spot", 0);
            cluster.want("capped", 0);
            cluster.converge(Duration.ofMinutes(30));
        }
    }

    private static KeepRunning revocable(String name, Role role) {
        return new KeepRunning(name, role, "run", Resources.of(0.5, 64, 0).asRevocable(), WEEK);
    }
}
