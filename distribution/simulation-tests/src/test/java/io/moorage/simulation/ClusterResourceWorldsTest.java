package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.testkit.cluster.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cluster resources, sets and ranges, with the production master, agents and schedulers. After every step, the simulation
 * checks that the tasks on all hosts hold no more seats than the total.
 */
@Tag("slow")
class ClusterResourceWorldsTest {
    private static final String SEATS = "seats";
    private static final Resources MACHINE = Resources.of(16, 65_536, 4096)
            .with(Resources.PORTS, Value.Ranges.of(31_000, 31_099))
            .with("slots", new Value.Items(new TreeSet<>(List.of("a", "b", "c"))))
            .with("vlans", Value.Ranges.of(100, 104));

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void shouldNeverExceedTheTotalThroughFailoversAndPartitions(long seed) {
        var random = new Random(seed);
        var cluster = cluster(new BatchSchedulerFactory(), List.of(new ServiceSchedulerFactory()), seed, 3);
        cluster.tasksExitWith(0, Duration.ofSeconds(200));
        var job =
                "{'id':'%s','command':'run','array':%d,'retry':{'attempts':50},'cpus':1,'mem':64,'resources':{'seats':%d}}";
        post(cluster, "/moorage/v1/batch", job.formatted("small", 60, 1));
        post(cluster, "/moorage/v1/batch", job.formatted("large", 10, 3));
        post(cluster, "/v2/apps", "{'id':'web','cmd':'run','instances':3,'cpus':1,'mem':64,'resources':{'seats':2}}");
        cluster.advance(Duration.ofSeconds(10));
        assertThat(seats(cluster)).isEqualTo(20);

        for (int round = 0; round < 4; round++) {
            var away = cluster.agents().get(random.nextInt(3));
            away.cutOff();
            cluster.advance(Duration.ofSeconds(random.nextInt(100)));
            if (random.nextBoolean()) {
                cluster.changeLeader();
            } else {
                cluster.restartMaster();
            }
            cluster.advance(Duration.ofSeconds(random.nextInt(150)));
            away.reconnect();
            cluster.advance(Duration.ofSeconds(30));
        }
        cluster.weather(Duration.ofSeconds(60));
        cluster.tasksExitWith(0, Duration.ofSeconds(5));
        cluster.advance(Duration.ofMinutes(15));

        for (var id : List.of("small", "large")) {
            assertThat(state(cluster, id)).as(id).isEqualTo("succeeded");
        }
    }

    @Test
    void shouldKeepAllSeatsBusyAndApplyALoweredTotal() {
        var cluster = cluster(new BatchSchedulerFactory(), List.of(), 1, 3);
        cluster.tasksExitWith(0, Duration.ofSeconds(10));
        post(
                cluster,
                "/moorage/v1/batch",
                "{'id':'j','command':'run','array':200,'cpus':1,'mem':64,'resources':{'seats':1}}");
        cluster.advance(Duration.ofSeconds(85));
        assertThat(seats(cluster)).isEqualTo(20);

        cluster.setClusterResource(SEATS, 5);
        cluster.advance(Duration.ofSeconds(10));
        assertThat(seats(cluster)).isEqualTo(5);

        cluster.advance(Duration.ofSeconds(45));
        assertThat(state(cluster, "j")).isEqualTo("succeeded");
    }

    @Test
    void shouldStartPodsAndConstrainedInstancesAndReplaceThem() {
        var cluster = cluster(new ServiceSchedulerFactory(), List.of(), 1, 3);
        var container = "%s: {command: run, cpus: 1, mem: 64MiB, resources: {seats: 4}}";
        submit(
                cluster,
                "service",
                "{moorage: 1, kind: service, id: pod, containers: {%s, %s}}"
                        .formatted(container.formatted("a"), container.formatted("b")));
        post(
                cluster,
                "/v2/apps",
                "{'id':'last','cmd':'run','cpus':1,'mem':64,'resources':{'seats':12},'constraints':[['hostname','IS','host2']]}");
        cluster.advance(Duration.ofSeconds(3));
        assertThat(seats(cluster)).isEqualTo(20);

        List.copyOf(cluster.tasks()).forEach(task -> cluster.exit(task, 1));
        cluster.advance(Duration.ofSeconds(10));
        assertThat(seats(cluster)).isEqualTo(20);
    }

    @Test
    void shouldStartAGangOnlyWhenAllItsSeatsAreFree() {
        var cluster = cluster(new BatchSchedulerFactory(), List.of(), 1, 3);
        submit(
                cluster,
                "batch",
                "{moorage: 1, kind: job, id: gang, command: run, gang: true, array: 3, cpus: 10, mem: 64MiB, resources: {seats: 7}}");
        cluster.advance(Duration.ofSeconds(30));
        assertThat(cluster.tasks()).isEmpty();

        cluster.setClusterResource(SEATS, 21);
        cluster.advance(Duration.ofSeconds(5));
        assertThat(seats(cluster)).isEqualTo(21);
    }

    @Test
    void shouldGiveTasksDifferentItemsOfSetsAndRanges() {
        var cluster = cluster(new ServiceSchedulerFactory(), List.of(), 1, 1);
        post(
                cluster,
                "/v2/apps",
                "{'id':'a','cmd':'run','instances':3,'cpus':1,'mem':64,'resources':{'slots':1,'vlans':2}}");
        cluster.advance(Duration.ofSeconds(10));

        assertThat(cluster.tasks())
                .map(task -> task.info().command().environment())
                .map(env -> env.get("MOOR_RESOURCE_SLOTS") + " " + env.get("MOOR_RESOURCE_VLANS"))
                .containsExactlyInAnyOrder("a 100-101", "b 102-103");
    }

    private static SimulatedCluster cluster(
            SchedulerFactory factory, List<SchedulerFactory> others, long seed, int agents) {
        var cluster = SimulatedCluster.hosting(factory, others, seed);
        IntStream.range(0, agents).forEach(number -> cluster.addAgent("host" + number, MACHINE, Map.of()));
        cluster.settle();
        cluster.setClusterResource(SEATS, 20);
        cluster.settle();
        return cluster;
    }

    private static double seats(SimulatedCluster cluster) {
        return cluster.tasks().stream()
                .mapToDouble(task -> task.info().resources().units(SEATS))
                .sum();
    }

    private static String state(SimulatedCluster cluster, String job) {
        return cluster.get("/moorage/v1/batch/" + job).json().path("state").asText();
    }

    /** Submits a definition in YAML's flow style, with no spaces inside its words. */
    private static void submit(SimulatedCluster cluster, String kind, String definition) {
        post(cluster, "/moorage/v1/workloads/" + kind, definition.replaceAll("\\b(?!true)\\d*[A-Za-z]\\w*", "'$0'"));
    }

    private static void post(SimulatedCluster cluster, String path, String body) {
        var answer = cluster.post(path, body.replace('\'', '"'));
        assertThat(answer.status()).as("%s", answer).isEqualTo(201);
    }
}
