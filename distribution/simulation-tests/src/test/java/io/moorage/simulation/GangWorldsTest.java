package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.PluginId;
import io.moorage.api.Resources;
import io.moorage.api.TaskState;
import io.moorage.crew.CrewSchedulerFactory;
import io.moorage.testkit.SchedulerHost;
import io.moorage.testkit.cluster.RunningTask;
import io.moorage.testkit.cluster.SimulatedAgent;
import io.moorage.testkit.cluster.SimulatedCluster;
import io.moorage.testkit.cluster.SimulatedResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Gangs and persistent volumes on the production engines, through the example scheduler. */
@Tag("simulation")
class GangWorldsTest {
    private static final String CREWS = "/moorage/v1/workloads/crew";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Seeds.count(1, 30));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldRunCompetingGangsOfTwoFrameworksOneAfterTheOther(long seed) {
        // given two gangs that each need every agent, which appear one by one
        var plugins = List.of(new PluginId("one"), new PluginId("two"));
        var cluster = new SimCluster(seed, 4);
        plugins.forEach(plugin -> cluster.host(plugin, new CrewSchedulerFactory()));
        cluster.master().boot();
        cluster.run(Duration.ofSeconds(3));
        plugins.forEach(plugin -> assertThat(Http.send(cluster, plugin, "POST", CREWS, crew(plugin.value(), 3, 3))
                        .status())
                .isEqualTo(201));
        cluster.agents().forEach(SimAgent::boot);

        // when each is removed once it runs, then the other follows
        var winners = new ArrayList<String>();
        while (winners.size() < plugins.size()) {
            cluster.runUntil(
                    "a gang runs",
                    MINUTE,
                    () -> running(cluster).size() == 4 && Collections.disjoint(winners, running(cluster)));
            var winner = running(cluster).getFirst();
            assertThat(running(cluster)).containsOnly(winner);
            winners.add(winner);
            Http.send(cluster, new PluginId(winner), "DELETE", CREWS + "/" + winner, "");
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepOneVolumeAndLeakNothingWhenTheMasterCrashesAtAnyStep(long seed) {
        var cluster = threeAgents(seed);
        var random = new Random(seed);
        Consumer<SimulatedResponse> crashAfter = answer -> {
            assertThat(answer.status()).as(answer.body()).isLessThan(300);
            cluster.advance(Duration.ofMillis(random.nextInt(60)));
            cluster.powerCycleMaster();
            cluster.advance(MINUTE);
        };

        crashAfter.accept(cluster.post(CREWS, crew("db", 2, 1)));
        var data = volumes(cluster);
        assertThat(data).hasSize(1);

        crashAfter.accept(cluster.delete(CREWS + "/db"));
        assertThat(cluster.tasks()).isEmpty();
        assertThat(reserved(cluster)).isEqualTo(Resources.of(0, 0, 16));

        crashAfter.accept(cluster.post(CREWS, crew("db", 2, 3)));
        assertWhole(cluster, 3);
        assertThat(volumes(cluster)).isEqualTo(data);

        assertThat(cluster.delete(CREWS + "/db?purge=true").status()).isEqualTo(409);
        crashAfter.accept(cluster.delete(CREWS + "/db?purge=true&lose=data"));
        assertThat(volumes(cluster)).isEmpty();
        assertThat(reserved(cluster)).isEqualTo(Resources.NONE);
        assertThat(cluster.state()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldRunOnTheSameVolumeAfterRandomFaults(long seed) {
        var cluster = threeAgents(seed);
        cluster.post(CREWS, crew("db", 2, 3));
        cluster.settle();
        var data = volumes(cluster);

        cluster.weather(Duration.ofMinutes(5));

        assertWhole(cluster, 3);
        assertThat(volumes(cluster)).isEqualTo(data);
    }

    @Test
    void shouldStartOthersAtOnceBesideAGangThatCannotFit() {
        var cluster = threeAgents(1);
        cluster.post(CREWS, crew("huge", 3, 3));
        cluster.advance(Duration.ofSeconds(20));
        assertThat(cluster.get(CREWS + "/huge").body()).contains("WAITING", "the 3 known agents even when idle");

        cluster.post(CREWS, crew("db", 2, 3));
        cluster.advance(Duration.ofSeconds(2));

        assertWhole(cluster, 3);
    }

    @Test
    void shouldKillTheRestOfAGangAndRetryWhenALaunchIsDropped() {
        var host = new SchedulerHost(new CrewSchedulerFactory(), 1);
        var agent = host.addAgent("a", 4);
        host.allowHeldOffers();
        host.request("POST", CREWS, crew("db", 2, 1));
        host.advance(MINUTE);
        host.voidNextOffers();
        host.offer();
        assertThat(host.tasks()).hasSize(3);
        assertThat(host.reserved(agent)).isEqualTo(Resources.NONE);
        host.advance(MINUTE);
        host.offer();

        host.update(host.live().getLast().info().taskId(), TaskState.TASK_DROPPED);

        assertThat(host.live()).hasSize(2).allMatch(task -> task.killWanted());
        host.settle(5);
        assertThat(host.get(CREWS + "/db").path("state").asText()).isEqualTo("READY");
        assertThat(host.reserved(agent).persistentVolumes().special()).hasSize(1);
    }

    @Test
    void shouldReplaceAPreemptedMemberWithoutADelay() {
        var host = new SchedulerHost(new CrewSchedulerFactory(), 1);
        host.addAgent("a", 4);
        host.allowHeldOffers();
        host.request("POST", CREWS, crew("db", 2, 1));
        host.settle(3);

        host.evict(host.live().getLast().info().taskId(), TaskState.TASK_KILLED);
        host.offer();

        assertThat(host.live()).hasSize(3);
    }

    private static void assertWhole(SimulatedCluster cluster, int members) {
        var report = cluster.get(CREWS + "/db").json();
        assertThat(report.path("state").asText()).as("%s", report).isEqualTo("READY");
        assertThat(cluster.tasks())
                .hasSize(members)
                .extracting(task -> task.info().command().environment().get("CREW_HEAD"))
                .containsOnly(report.at("/endpoints/0/address").asText());
        assertThat(cluster.tasks())
                .filteredOn(task -> !task.info().resources().persistentVolumes().isEmpty())
                .extracting(RunningTask::name)
                .containsExactly("db.head-0");
    }

    private static SimulatedCluster threeAgents(long seed) {
        var cluster = SimulatedCluster.hosting(new CrewSchedulerFactory(), seed);
        List.of("a", "b", "c").forEach(cluster::addAgent);
        cluster.settle();
        return cluster;
    }

    private static List<String> volumes(SimulatedCluster cluster) {
        return cluster.agents().stream()
                .flatMap(agent -> agent.volumes().stream())
                .toList();
    }

    private static Resources reserved(SimulatedCluster cluster) {
        return Resources.sum(
                        cluster.agents().stream().map(SimulatedAgent::reserved).toList())
                .flattened();
    }

    private static List<String> running(SimCluster cluster) {
        return cluster.agents().stream()
                .flatMap(agent -> agent.host().running().stream())
                .map(config -> config.task().name().replaceFirst("\\..*", ""))
                .toList();
    }

    /** Each crew has its own role, as the workloads of two teams would. */
    private static String crew(String id, int workers, double cpus) {
        return "{'id':'%s','role':'%s','head':'run','worker':'run','workers':%d,'cpus':%s}"
                .formatted(id, id, workers, cpus)
                .replace('\'', '"');
    }
}
