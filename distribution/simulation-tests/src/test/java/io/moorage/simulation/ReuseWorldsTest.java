package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.batch.BatchSchedulerFactory;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Arrays with {@code reuse} on the production engines. The hosts count what really ran. */
@Tag("simulation")
@Tag("slow")
class ReuseWorldsTest {
    private static final int TASKS = 1_000;
    private static final String PATH = "/moorage/v1/batch";

    private SimCluster cluster;
    private SimSlots slots;
    private BatchWatch watch;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Seeds.count(3, 150));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldLoseNoResultAndRepeatNoIndexWhenAgentsAndMastersAreKilled(long seed) {
        start(seed, index -> Duration.ofMillis(index % 200 == 99 ? 20_000 : 30), "'concurrency':3");
        for (int round = 0; round < 15; round++) {
            cluster.run(cluster.world().between(Duration.ofMillis(100), Duration.ofSeconds(6)));
            switch (cluster.world().below(3)) {
                case 0 -> cluster.master().kill();
                case 1 -> cluster.master().losePower();
                default -> cluster.agents().get(cluster.world().below(2)).kill();
            }
            cluster.run(cluster.world().between(Duration.ofMillis(10), Duration.ofSeconds(3)));
            cluster.heal();
        }

        assertThat(finish()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldRepeatNoIndexWhateverFails(long seed) {
        start(seed, index -> Duration.ofMillis(50), "'concurrency':2");
        var weather = new Weather(cluster);
        weather.blow(Duration.ofMillis(100), Duration.ofSeconds(10));
        cluster.run(Duration.ofSeconds(90));
        weather.calm();

        assertThat(finish()).isSubsetOf("unknown", "signalled", "killed", "not_started");
    }

    @Test
    void shouldReportIndexesAsUnknownAfterTheLossOfTheirHost() {
        start(1, index -> Duration.ofMillis(10), "'concurrency':2");
        cluster.run(Duration.ofSeconds(5));

        cluster.agents().forEach(SimAgent::losePower);
        cluster.heal();

        assertThat(finish()).containsOnly("unknown").hasSizeLessThan(TASKS / 4);
    }

    @Test
    void shouldEnforceTheTimeLimitOfASlotThatDoesNot() {
        start(1, index -> Duration.ofMillis(index == 100 ? 600_000 : 1), "'concurrency':2,'timeoutSeconds':5");

        assertThat(finish()).containsExactly("timed_out");
    }

    @Test
    void shouldMoveTheIndexesBehindALongOneToOtherSlots() {
        start(1, index -> Duration.ofMillis(index == 100 ? 600_000 : 1), "'concurrency':6");

        cluster.runUntil("all have started", Duration.ofSeconds(40), () -> slots.runs.size() == TASKS);

        assertThat(finish()).isEmpty();
        assertThat(slots.launched).hasSizeLessThan(20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'role':'other'", "'priority':1"})
    void shouldGiveRoomToOtherWorkBetweenTwoIndexes(String rival) {
        start(1, index -> Duration.ofSeconds(1), "'concurrency':100");
        cluster.run(Duration.ofSeconds(10));

        submit("{'id':'rival','command':'exit 0 1','cpus':2,'mem':32,%s}".formatted(rival));

        cluster.runUntil(
                "the other job runs",
                Duration.ofSeconds(10),
                () -> cluster.agents().stream()
                        .flatMap(agent -> agent.host().running().stream())
                        .anyMatch(config -> config.task().name().equals("rival")));
        assertThat(finish()).isEmpty();
    }

    private void start(long seed, IntFunction<Duration> length, String fields) {
        cluster = new SimCluster(seed, 2)
                .host(BatchWatch.BATCH, new BatchSchedulerFactory())
                .boot();
        slots = new SimSlots(cluster, length);
        watch = new BatchWatch(cluster);
        cluster.run(Duration.ofSeconds(3));
        submit("{'id':'sweep','command':'x','array':%d,'reuse':true,'cpus':1,'mem':32,%s}".formatted(TASKS, fields));
    }

    private void submit(String job) {
        assertThat(Http.send(cluster, BatchWatch.BATCH, "POST", PATH, job.replace('\'', '"'))
                        .status())
                .isEqualTo(201);
    }

    /** Checks the runs and exit codes, and returns the outcomes of the indexes without one. */
    private List<String> finish() {
        cluster.runUntil("the job is over", Duration.ofMinutes(30), watch::ended);
        cluster.converge(Duration.ofMinutes(10));
        assertThat(slots.runs.values()).containsOnly(1);
        var results = watch.results();
        assertThat(results)
                .hasSize(TASKS)
                .filteredOn(result -> result.has("exitCode"))
                .allSatisfy(result -> {
                    assertThat(slots.runs).containsKey(result.get("index").asInt());
                    assertThat(result.get("exitCode").asInt())
                            .isEqualTo(SimSlots.exitCode(result.get("index").asInt()));
                });
        return results.stream()
                .filter(result -> !result.has("exitCode"))
                .map(result -> result.path("outcome").asText())
                .toList();
    }
}
