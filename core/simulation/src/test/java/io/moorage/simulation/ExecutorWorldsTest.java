package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.TestTier;
import io.moorage.engine.state.Holdings;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("simulation")
@Tag("slow")
class ExecutorWorldsTest {
    /** A machine comes back up while one of its executors is still shutting down. */
    private static final int EXECUTOR_OUTLASTS_MAINTENANCE = 82;

    static IntStream seeds() {
        return IntStream.concat(
                        IntStream.rangeClosed(1, TestTier.seeds(4, 150)), IntStream.of(EXECUTOR_OUTLASTS_MAINTENANCE))
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldAgreeOnTasksAndExecutorsAfterFaults(int seed) {
        // given
        var cluster = new SimCluster(seed, 3)
                .keepRunning("hosted", KeepRunning.IN_EXECUTOR)
                .keepRunning("plain", "run")
                .keepRunning("grouped", KeepRunning.IN_GROUP)
                .withFollower()
                .withAgentOperator()
                .boot();
        var weather = new Weather(cluster);

        // when
        weather.blow(Duration.ofMillis(100), Duration.ofSeconds(30));
        for (int round = 0; round < 30; round++) {
            cluster.run(Duration.ofSeconds(10));
            cluster.want("hosted", cluster.world().below(10));
            cluster.want("grouped", cluster.world().below(6));
            cluster.want("plain", cluster.world().below(4));
        }
        weather.calm();
        cluster.run(Duration.ofSeconds(400));
        cluster.runUntil(
                "all agents are active",
                Duration.ofMinutes(10),
                cluster.agentOperator().orElseThrow()::allActive);
        cluster.want("hosted", 9);
        cluster.converge(Duration.ofMinutes(30));

        // then
        assertThat(cluster.running("hosted")).isEqualTo(9);
        cluster.runUntil("the follower has caught up", Duration.ofMinutes(5), cluster::followed);
    }

    @Test
    void shouldChargeAnExecutorOnceAcrossFailoverUntilItExits() {
        // given
        var cluster = new SimCluster(1, 1)
                .keepRunning("hosted", KeepRunning.IN_EXECUTOR)
                .boot();
        cluster.run(Duration.ofSeconds(5));
        cluster.want("hosted", 3);
        cluster.converge(Duration.ofMinutes(5));
        var before = used(cluster);

        // when
        cluster.master().kill();
        cluster.agents().getFirst().kill();
        cluster.heal();
        cluster.converge(Duration.ofMinutes(5));
        var after = used(cluster);
        cluster.want("hosted", 0);
        cluster.run(Duration.ofMinutes(1));

        // then
        assertThat(before).isEqualTo(after).isEqualTo(Resources.of(1.75, 224, 0));
        assertThat(used(cluster)).isEqualTo(Resources.NONE);
    }

    private static Resources used(SimCluster cluster) {
        return Holdings.of(cluster.master().released().orElseThrow()).usedWithin(Role.DEFAULT);
    }
}
