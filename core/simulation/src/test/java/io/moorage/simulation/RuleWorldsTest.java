package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.LaunchRules;
import io.moorage.engine.TestTier;
import io.moorage.engine.change.RuleFile;
import io.moorage.engine.command.Command;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("simulation")
class RuleWorldsTest {

    static IntStream seeds() {
        return IntStream.rangeClosed(1, TestTier.seeds(1, 40));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepEveryConfirmedChangeOfTheRulesThroughFaults(int seed) {
        // given
        var cluster = new SimCluster(seed, 3)
                .keepRunning("steady", "run")
                .withFollower()
                .boot();
        cluster.run(Duration.ofSeconds(10));
        var confirmed = new HashSet<String>();
        var weather = new Weather(cluster);
        weather.blow(Duration.ofMillis(100), Duration.ofSeconds(30));

        // when
        for (int round = 0; round < 20; round++) {
            change(cluster, "file" + round, confirmed);
            cluster.want("steady", 1 + cluster.world().below(4));
            cluster.run(Duration.ofSeconds(5));
        }
        weather.calm();
        cluster.run(Duration.ofSeconds(400));
        change(cluster, "last", confirmed);
        cluster.runUntil("the change is confirmed", Duration.ofMinutes(1), () -> confirmed.contains("last"));
        cluster.converge(Duration.ofMinutes(30));

        // then
        var rules = cluster.master().image().decided().rules();
        assertThat(rules.files().keySet()).containsAll(confirmed).hasSize((int) rules.version());
    }

    private static void change(SimCluster cluster, String kind, Set<String> confirmed) {
        var file =
                new RuleFile(Blob.utf8("{}"), "applied", "ops", cluster.world().now());
        var policy = new LaunchPolicy(Map.of(new Role(kind), LaunchRules.RESTRICTED), Optional.empty(), false);
        cluster.master()
                .operate(
                        ticket -> new Command.ChangeRules(
                                ticket, Map.of(kind, file), Optional.of(policy), Optional.empty()),
                        () -> confirmed.add(kind));
    }
}
