package io.moorage.replay.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.data.Offset.offset;

import io.moorage.api.Resources;
import io.moorage.api.allocation.Grant;
import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.api.reclaim.HostSample;
import io.moorage.api.reclaim.ResourceEstimator;
import io.moorage.replay.history.History;
import io.moorage.replay.history.Traits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each expected figure follows from the workload by arithmetic. */
@Tag("slow")
class ScenarioTest {
    private static void assertWaits(Outcome.Waits waits, double mean, double finish) {
        assertThat(waits.neverStarted()).isZero();
        assertThat(waits.meanSeconds()).isCloseTo(mean, offset(1.0));
        assertThat(waits.finishSeconds()).isCloseTo(finish, offset(2.0));
    }

    @ParameterizedTest
    @CsvSource({"1, 90, 240", "2, 30, 120", "4, 0, 60"})
    void shouldRunAnArrayInAsManyWavesAsTheAgentsNeed(int agents, double mean, double finish) {
        var outcome = new Histories(2)
                .job("ml", 16, 1, 1, 60)
                .scenario()
                .withAgents(agents)
                .replay();

        assertWaits(outcome.all(), mean, finish);
        assertThat(outcome.machines()).isEqualTo(agents);
        assertThat(outcome.utilization().get("cpus")).isCloseTo(1, offset(0.03));
    }

    @Test
    void shouldFollowTheRecordedQuotaUnlessTheScenarioReplacesIt() {
        var scenario = new Histories(2)
                .change(0, "quota", "ml", Map.of("limit.cpus", 2.0))
                .change(100, "quota", "ml", Map.of())
                .job("ml", 8, 1, 1, 60)
                .scenario();

        assertWaits(scenario.replay().all(), (2 * 60 + 4 * 99) / 8.0, 159);
        assertWaits(scenario.withQuota("ml", Map.of("limit.cpus", 4.0)).replay().all(), 30, 120);
        assertWaits(
                scenario.withQuota("ml", Map.of("limit.cpus", Double.POSITIVE_INFINITY))
                        .replay()
                        .all(),
                0,
                60);
        assertThat(scenario.withQuota("ml", Map.of("limit.cpus", 0.5))
                        .replay()
                        .all()
                        .neverStarted())
                .isEqualTo(8);
        assertThatThrownBy(() -> scenario.withQuota("nl", Map.of())).hasMessageContaining("It has: ml");
    }

    @Test
    void shouldFavorTheRoleWithTheHigherWeight() {
        var history = new Histories(1);
        // Tasks that end in the same millisecond would make one offer, which one role takes.
        IntStream.range(0, 24)
                .forEach(i -> history.job("a", 1, 1, 1, 20 + i / 100.0).job("b", 1, 1, 1, 20 + i / 70.0));
        var scenario = history.scenario();

        var even = scenario.replay().roles();
        var weighted = scenario.withWeight("b", 3).replay().roles();

        assertThat(weighted.get("b").meanSeconds())
                .isLessThan(0.8 * even.get("b").meanSeconds());
        assertThat(weighted.get("a").meanSeconds()).isGreaterThan(even.get("a").meanSeconds());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{'concurrency': 1} | 90",
                "{'constraints': ['hostname:UNIQUE']} | 30",
                "{'constraints': ['hostname:IS:a1']} | 0",
                "{'gang': 'g', 'timeLimit': 60} | 0"
            })
    void shouldApplyTheTermsOfAJob(String terms, double mean) {
        var scenario = new Histories(2).terms(terms).job("ml", 4, 1, 1, 60).scenario();

        assertWaits(scenario.replay().all(), mean, 60 + 2 * mean);
        assertThat(scenario.withAgents(1).replay().all().neverStarted()).isZero();
    }

    @Test
    void shouldStartAStepWhenTheOneBeforeEndsAndNotCountThatAsWaiting() {
        var history = new Histories(2).launchedAt(1).job("build", 8, 1, 1, 60);
        history.terms("{'after': ['build']}").launchedAt(61).job("test", 1, 1, 1, 10);

        assertWaits(Outcome.recorded(history.build()).roles().get("test"), 0, 70);
        assertWaits(history.scenario().withAgents(1).replay().roles().get("test"), 0, 130);
    }

    @Test
    void shouldRunEvictedWorkOnceAndMoveWorkOffAnAgentThatLeft() {
        var history = new Histories(2)
                .change(30, "agent", "a1", Map.of())
                .launchedAt(1)
                .job("ml", 1, 4, 1, 60);
        history.add(1, history.task("batch", "ml", 4, 1, 29, "evicted"))
                .launchedAt(61)
                .job("ml", 1, 4, 1, 60);

        for (var outcome :
                List.of(Outcome.recorded(history.build()), history.scenario().replay())) {
            assertWaits(outcome.all(), 30, 120);
            assertThat(List.of(outcome.all().started(), outcome.all().evictions()))
                    .containsExactly(2, 1);
        }
    }

    @Test
    void shouldGiveAJobTheRoomOfAServiceOnceThatScalesDown() {
        var scenario = new Histories(1)
                .service(1, 2, 0, 200, "running")
                .service(1, 2, 0, 100, "killed")
                .job("ml", 1, 2, 10, 10)
                .scenario();

        var outcome = scenario.replay();

        assertWaits(outcome.roles().get("ml"), 90, 100);
        assertWaits(outcome.roles().get("web"), 0, 0);
        assertThat(outcome.all().evictions()).isZero();
        assertThat(scenario.withAgents(0).replay().all().neverStarted()).isEqualTo(3);
    }

    @Test
    void shouldUseIdleRequestsOnlyWithReclaimOrSmallerSizes() {
        var scenario = new Histories(1)
                .using(0.5)
                .service(1, 4, 0, 3000, "killed")
                .using(1)
                .job("ml", 1, 1, 1500, 10)
                .scenario();

        assertWaits(scenario.replay().roles().get("ml"), 1500, 1510);
        assertWaits(scenario.withRightSizes().replay().roles().get("ml"), 0, 10);
        assertWaits(scenario.withRevocable("ml").replay().roles().get("ml"), 0, 10);
    }

    @Test
    void shouldRentTheCheaperTypeAndBillIt() {
        Function<Double, History.Pool> pool = price -> new History.Pool(
                "p" + price.intValue(),
                List.of(new History.Pool.Type("small", Map.of("cpus", 4.0, "mem", 4096.0), price, Optional.empty())),
                Optional.empty(),
                Optional.empty(),
                5,
                Optional.empty(),
                Optional.empty());
        var scenario = new Histories(1).job("ml", 2, 4, 1, 1800).scenario();

        var outcome =
                scenario.withPool(pool.apply(9.0)).withPool(pool.apply(2.0)).replay();

        assertThat(outcome.rented()).isEqualTo(1);
        assertThat(outcome.all().meanSeconds()).isBetween(60.0, 70.0);
        assertThat(outcome.cost()).isCloseTo(2 * 1920 / 3600.0, offset(0.02));
    }

    @ParameterizedTest
    @CsvSource({"8", "900"})
    void shouldBootMachinesInThePoolsMeasuredTime(int bootSeconds) {
        var type = new History.Pool.Type("small", Map.of("cpus", 4.0, "mem", 4096.0), 1, Optional.empty());
        var pool = new History.Pool(
                "p", List.of(type), Optional.empty(), Optional.empty(), 1, Optional.empty(), Optional.empty());
        var history = new Histories(0).job("ml", 1, 4, 1, 60).build();
        var traits = new Traits(Map.of("p", Duration.ofSeconds(bootSeconds)));

        var outcome = new Scenario(new History(history.header(), history.changes(), history.tasks(), traits))
                .withPool(pool)
                .replay();

        assertThat(outcome.rented()).isEqualTo(1);
        assertThat(outcome.all().meanSeconds() - bootSeconds).isBetween(0.0, 10.0);
    }

    @Test
    void shouldFindTheFewestAgents() {
        var scenario = new Histories(9)
                .service(2, 3, 0, 100, "running")
                .job("ml", 6, 1, 1, 60)
                .scenario();

        assertThat(FewestAgents.find(scenario, scenario.replay(), line -> {})
                        .orElseThrow()
                        .agents())
                .isEqualTo(3);
    }

    @Test
    void shouldNameThePluginThatFailsInsteadOfFallingBack() {
        var scenario = new Histories(1).job("ml", 1, 1, 1, 60).scenario();
        SnapshotAllocator throwing = snapshot -> {
            throw new IllegalStateException("no plan");
        };
        SnapshotAllocator greedy = snapshot -> snapshot.claimants().stream()
                .flatMap(claimant -> snapshot.agents().stream()
                        .map(agent ->
                                new Grant(agent.id(), claimant.frameworkId(), claimant.role(), Resources.of(99, 1, 0))))
                .toList();
        ResourceEstimator estimator = new ResourceEstimator() {
            @Override
            public String name() {
                return "wrong";
            }

            @Override
            public Resources estimate(HostSample sample) {
                return Resources.of(99, 0, 0);
            }
        };

        assertThatThrownBy(scenario.withAllocator(Optional.of(() -> throwing))::replay)
                .hasMessageContainingAll("allocator threw", "no plan", "ScenarioTest.java");
        assertThatThrownBy(scenario.withAllocator(Optional.of(() -> greedy))::replay)
                .hasMessageContaining("invalid plan: row 0");
        assertThatThrownBy(scenario.withRevocable("ml").withAgentExtensions(() -> List.of(estimator))::replay)
                .hasMessageContaining("not within the requested");
    }

    @Test
    void shouldSayWhenTheReplayDiffersFromTheRecording() {
        for (int launched : List.of(1, 30)) {
            var builder = new Histories(1).launchedAt(launched);
            var history = builder.add(1, builder.task("mesos", "ml", 1, 1, 60, "running"))
                    .build();
            var scenario = new Scenario(history);

            var fidelity = Fidelity.of(scenario, Optional.of(Outcome.recorded(history)), scenario.replay());

            assertThat(fidelity.matches()).contains(launched == 1);
            assertThat(fidelity.approximations().toString()).contains("external frameworks", "had not ended");
        }
    }
}
