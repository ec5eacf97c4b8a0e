package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.engine.TestTier;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
class UsageWorldsTest {
    @Test
    void shouldKeepInvariantsAndResumeReportsAfterFaults() {
        for (int seed = 1; seed <= TestTier.seeds(1, 10); seed++) {
            // given
            var cluster = new SimCluster(seed, 2).keepRunning("web", "run").boot();
            var world = cluster.world();
            cluster.agents().forEach(agent -> new SimUsageReporter(world, agent).start());
            cluster.run(Duration.ofSeconds(5));
            cluster.want("web", 3);
            cluster.run(Duration.ofSeconds(5));

            // when
            var faults = new Weather(cluster);
            faults.blow(Duration.ofMillis(100), Duration.ofSeconds(20));
            cluster.run(Duration.ofMinutes(3));
            faults.calm();
            cluster.heal();
            cluster.converge(Duration.ofMinutes(30));

            // then
            var before = world.reached().get("usage report accepted");
            cluster.run(Duration.ofSeconds(11));
            assertThat(world.reached().get("usage report accepted"))
                    .as("seed %d", seed)
                    .isNotNull()
                    .isNotEqualTo(before);
            assertThat(world.reached()).containsKey("change DiskMeasured");
            assertThat(cluster.running("web")).isEqualTo(3);
        }
    }
}
