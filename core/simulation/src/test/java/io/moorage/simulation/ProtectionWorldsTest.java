package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentPluginStatus;
import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.engine.TestTier;
import io.moorage.engine.command.Command;
import io.moorage.link.ToAgent.Protection;
import io.moorage.link.ToAgent.Protection.Member;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The protection of services on its way from the launch policy to the agents. */
@Tag("simulation")
class ProtectionWorldsTest {
    private static final Role ROLE = new Role("red/db");
    private static final List<Member> MEMBERS = List.of(new Member(ROLE, "root"));
    private static final Optional<ServiceProtection> SETTING = Optional.of(new ServiceProtection(
            List.of(new Role("edge")), List.of("10.0.0.0/8"), List.of(new Role("watch")), List.of()));

    static IntStream seeds() {
        return IntStream.rangeClosed(1, TestTier.seeds(1, 30));
    }

    @Test
    void shouldListAUserWhileItHasTasksAndThroughAFailover() {
        var cluster = boot(1);
        apply(cluster, SETTING);
        cluster.want("db", 1);
        awaitFilters(cluster, new Protection(SETTING, MEMBERS, true));

        cluster.master().kill();
        cluster.heal();
        for (int step = 0; step < 1_000; step++) {
            cluster.run(Duration.ofMillis(20));
            filters(cluster)
                    .forEach(
                            agent -> assertThat(agent.protection().orElseThrow().members())
                                    .isEqualTo(MEMBERS));
        }

        cluster.want("db", 0);
        awaitFilters(cluster, new Protection(SETTING, List.of(), true));
        apply(cluster, Optional.empty());
        awaitFilters(cluster, new Protection(Optional.empty(), List.of(), true));
        assertThat(cluster.agents().getLast().protection()).isEmpty();
    }

    @Test
    void shouldLimitTheMembersOfOneTenantButNotOfAnother() {
        var roles = Stream.of("blue/" + "a".repeat(3_000), "blue/" + "b".repeat(3_000), "red/db")
                .map(Role::new)
                .toList();
        var cluster = new SimCluster(1, 3);
        IntStream.range(0, 3).forEach(i -> cluster.keepRunning("db" + i, roles.get(i), "run", Duration.ofDays(7)));
        apply(boot(cluster), SETTING);

        IntStream.range(0, 3).forEach(i -> cluster.want("db" + i, 1));
        cluster.run(Duration.ofSeconds(30));

        assertThat(cluster.running("db0") + cluster.running("db1")).isEqualTo(2);
        assertThat(cluster.agents().getFirst().protection().orElseThrow().members())
                .map(member -> ServiceProtection.topOf(member.role()).value())
                .containsExactly("blue", "red");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldEndWithTheLastPolicyAfterFaults(int seed) {
        var cluster = boot(seed);
        var weather = new Weather(cluster);
        weather.blow(Duration.ofMillis(100), Duration.ofSeconds(30));
        for (int round = 0; round < 12; round++) {
            apply(cluster, SETTING.filter(any -> cluster.world().below(2) == 0));
            cluster.want("db", cluster.world().below(3));
            cluster.run(Duration.ofSeconds(5));
        }
        weather.calm();
        cluster.run(Duration.ofSeconds(400));
        apply(cluster, SETTING);
        cluster.want("db", 2);
        cluster.converge(Duration.ofMinutes(30));

        awaitFilters(cluster, new Protection(SETTING, MEMBERS, true));
    }

    private static SimCluster boot(int seed) {
        return boot(new SimCluster(seed, 3).keepRunning("db", ROLE, "run", Duration.ofDays(7)));
    }

    private static SimCluster boot(SimCluster cluster) {
        cluster.boot().run(Duration.ofSeconds(10));
        var plugin = new AgentPluginStatus("firewall", "1", "", "isolator firewall, port filter firewall", true, "");
        filters(cluster).forEach(agent -> agent.report(List.of(plugin)));
        return cluster;
    }

    private static List<SimAgent> filters(SimCluster cluster) {
        return cluster.agents().subList(0, 2);
    }

    private static void awaitFilters(SimCluster cluster, Protection expected) {
        cluster.runUntil(
                "the agents have " + expected,
                Duration.ofMinutes(20),
                () -> filters(cluster).stream()
                        .allMatch(agent -> agent.protection().equals(Optional.of(expected))));
    }

    private static void apply(SimCluster cluster, Optional<ServiceProtection> setting) {
        var policy = new LaunchPolicy(Map.of(), Optional.empty(), false, List.of(), Map.of(), setting, List.of());
        cluster.master()
                .operate(
                        ticket -> new Command.ChangeRules(ticket, Map.of(), Optional.of(policy), Optional.empty()),
                        () -> {});
    }
}
