package io.moorage.engines;

import static io.moorage.engines.template.Supervisor.IDLE;
import static io.moorage.engines.template.Supervisor.PINNED;
import static io.moorage.engines.template.Supervisor.RETIRING;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.ElasticTasks;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.testkit.SchedulerHost;
import io.moorage.testkit.SimTask;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HandOverTest {
    private static final String WORKERS =
            "'components': {'worker': {'count': 1, 'max': 4, 'constraints': [['hostname', 'CLUSTER']]%s}}";
    private static final int DEMAND_FOR_FOUR = 10 + 4;

    private final EngineHost engine = new EngineHost();
    private final SchedulerHost host = engine.host;

    @Test
    void shouldOfferAddedWorkersIdleOnesFirstAndAgainAfterARestart() {
        grow("");

        engine.report(engine.task("worker-1"), PINNED);
        engine.report(engine.task("worker-2"), IDLE);

        var expected = new ElasticTasks(
                "c/worker",
                Stream.of("worker-2", "worker-3")
                        .map(name -> engine.task(name).info().taskId())
                        .toList(),
                2);
        assertThat(elasticReports()).endsWith(expected);
        host.restart();
        var pinned = new ElasticTasks(
                "c/worker/pinned", List.of(engine.task("worker-1").info().taskId()), 0);
        assertThat(elasticReports()).containsExactly(expected, pinned);
        host.request("DELETE", EngineHost.PATH + "/c", "");
        assertThat(elasticReports())
                .containsExactly(
                        new ElasticTasks("c/worker", List.of(), 0), new ElasticTasks("c/worker/pinned", List.of(), 0));
    }

    @Test
    void shouldNamePinnedWorkersWhileTheyArePinned() {
        grow("");

        engine.report(engine.task("worker-2"), PINNED);
        assertThat(engine.field("/notes/0")).isEqualTo("Pinned by their work, and not handed over: worker-2.");
        engine.report(engine.task("worker-2"), IDLE);

        assertThat(engine.field("/notes/0")).isEmpty();
        assertThat(elasticReports()).contains(new ElasticTasks("c/worker/pinned", List.of(), 0));
    }

    @Test
    void shouldReportScalingOnlyWhileTheClusterWorks() {
        engine.submit("");
        host.settle(2);
        assertThat(engine.field("/state")).isEqualTo("STARTING");
        assertThat(engine.field("/scaling")).isEmpty();
        engine.converge();

        engine.scale(3, "");
        host.settle(2);
        assertThat(engine.field("/scaling")).isEqualTo("true");
        engine.converge();

        assertThat(engine.field("/state")).isEqualTo("READY");
        assertThat(engine.field("/scaling")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"7200,3600", "60,60"})
    void shouldDrainForTheShorterOfBothLimits(int stopSeconds, long expected) {
        grow(", 'handOverSeconds': 3600, 'stopSeconds': " + stopSeconds);

        release(false, "worker-3");

        assertThat(graceSeconds()).containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource({"worker-1,false,86400", "worker-1,true,10", "head-0,false,10"})
    void shouldReplaceOneTaskWithoutAFailure(String name, boolean force, long seconds) {
        engine.start("");
        var old = engine.task(name).info().taskId();
        var path = "%s/c?replace=%s&force=%b".formatted(EngineHost.PATH, old.value(), force);

        assertThat(host.request("POST", path, "{}").status()).isEqualTo(200);

        assertThat(stopping()).containsExactly(name);
        assertThat(graceSeconds()).containsExactly(seconds);
        engine.exit(engine.task(name), 1);
        engine.converge();
        assertThat(host.live())
                .hasSize(3)
                .noneMatch(task -> task.info().taskId().equals(old));
        assertThat(engine.field("/state")).isEqualTo("READY");
        assertThat(host.get(EngineHost.PATH + "/c").toString()).doesNotContain("TASK_FAILED");
        assertThat(host.request("POST", path, "{}").status()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {", 'handOver': false", ", 'stop': ''", ", 'revocable': true"})
    void shouldOfferNothingAndDeclineIfTheComponentDoesNotHandOver(String fields) {
        grow(fields);
        assertThat(elasticReports()).isEmpty();

        release(false, "worker-3");

        assertThat(stopping()).isEmpty();
        assertThat(host.takeCalls()).hasAtLeastOneElementOfType(SchedulerCall.DeclineInverseOffers.class);
    }

    @Test
    void shouldOfferNothingOfAFixedCount() {
        engine.start("");

        assertThat(elasticReports()).isEmpty();
    }

    @Test
    void shouldOptOutWithoutARestart() {
        grow("");
        var before = host.live();

        engine.start("'handOver': false, " + WORKERS.formatted(""));

        assertThat(host.live()).isEqualTo(before);
        assertThat(elasticReports().getLast().tasks()).isEmpty();
    }

    @Test
    void shouldReleaseOnlyIdleWorkersIfAskedForThose() {
        grow("");
        release(true, "worker-2", "worker-3");
        assertThat(stopping()).isEmpty();

        engine.report(engine.task("worker-1"), IDLE);
        release(true, "worker-2", "worker-3");

        assertThat(stopping()).containsExactly("worker-1");
    }

    @Test
    void shouldReleaseAWorkerThatBecomesIdleOnlyBeforeTheRequestsDeadline() {
        grow("");
        release(true, "worker-2", "worker-3");

        engine.report(engine.task("worker-2"), IDLE);
        host.advance(Duration.ofMinutes(1));
        engine.report(engine.task("worker-3"), IDLE);

        assertThat(stopping()).containsExactly("worker-2");
    }

    @Test
    void shouldReleaseEveryIdleWorkerThatIsNamed() {
        grow("");
        List.of("worker-1", "worker-2", "worker-3").forEach(name -> engine.report(engine.task(name), IDLE));

        release(true, "worker-1", "worker-2", "worker-3");

        assertThat(stopping()).hasSize(3);
    }

    @Test
    void shouldDrainABusyWorkerAndBringItBackWithoutAFailure() {
        grow("");
        engine.report(engine.task("head-0"), DEMAND_FOR_FOUR);
        host.takeCalls();

        release(false, "worker-3");

        assertThat(host.takeCalls())
                .hasAtLeastOneElementOfType(SchedulerCall.AcceptInverseOffers.class)
                .filteredOn(SchedulerCall.Kill.class::isInstance)
                .map(call ->
                        ((SchedulerCall.Kill) call).gracePeriod().orElseThrow().toMinutes())
                .containsExactly(10L);
        host.restart();
        var leaving = stopping().getFirst();
        assertThat(engine.field("/message")).startsWith("Handing over " + leaving);
        engine.exit(engine.task(leaving), 1);
        assertThat(demands()).map(Demand::id).contains("c/" + leaving);
        engine.converge();
        assertThat(engine.names()).hasSize(5);
        assertThat(engine.field("/state")).isEqualTo("READY");
        assertThat(engine.field("/notes/0")).startsWith("Workers handed over to other work: 1,");
        assertThat(host.get(EngineHost.PATH + "/c").toString()).doesNotContain("TASK_FAILED");
    }

    @Test
    void shouldReleaseNothingIfPartOfARequestCannotBeMet() {
        grow("");
        engine.report(engine.task("worker-1"), PINNED);

        release(false, "worker-1", "worker-2", "worker-3");

        assertThat(stopping()).isEmpty();
    }

    @Test
    void shouldKeepTheMinimumWhileAPermanentWorkerIsDown() {
        grow("");
        engine.exit(engine.task("worker-0"), 1);

        release(false, "worker-1", "worker-2", "worker-3");
        assertThat(stopping()).isEmpty();
        release(false, "worker-1", "worker-2");

        assertThat(stopping()).hasSize(2);
    }

    @Test
    void shouldCountNoFailureForAPreemption() {
        grow("");

        host.evict(engine.task("worker-0").info().taskId(), TaskState.TASK_FAILED);
        host.offer();

        assertThat(engine.names()).contains("worker-0");
        assertThat(host.get(EngineHost.PATH + "/c").toString()).doesNotContain("TASK_FAILED");
    }

    @Test
    void shouldDrainAnAddedWorkerThatRetires() {
        grow("");

        engine.report(engine.task("worker-2"), RETIRING);

        assertThat(stopping()).containsExactly("worker-2");
        engine.converge();
        assertThat(engine.names()).containsExactly("head-0", "worker-0", "worker-1", "worker-3");
    }

    @Test
    void shouldReportWaitingWorkersAsDemand() {
        engine.start("'components': {'worker': {'cpus': 3}}");
        engine.scale(3, "");
        engine.converge();
        host.takeCalls();

        host.restart();

        assertThat(demands()).singleElement().satisfies(demand -> {
            assertThat(demand.id()).isEqualTo("c/worker-2");
            assertThat(demand.shapes().getFirst().resources().thousandths("cpus"))
                    .isEqualTo(3000);
        });
    }

    @Test
    void shouldNotRestartAHeadThatNeedsNoWorkerSizes() {
        engine.start("'workerSizes': false");
        var head = engine.task("head-0");

        engine.start("'workerSizes': false, 'components': {'worker': {'cpus': 2}}");

        assertThat(engine.task("head-0")).isSameAs(head);
    }

    /** Starts one permanent worker and three added ones, all busy and on one agent. */
    private void grow(String workerFields) {
        engine.start(WORKERS.formatted(workerFields));
        for (int round = 0; round < 3; round++) {
            engine.report(engine.task("head-0"), DEMAND_FOR_FOUR);
            host.settle(2);
        }
        engine.converge();
        assertThat(engine.names()).hasSize(5);
    }

    private void release(boolean idleOnly, String... workers) {
        host.sharing()
                .requestRelease(
                        Role.DEFAULT,
                        idleOnly,
                        Stream.of(workers)
                                .map(name -> engine.task(name).info().taskId())
                                .toArray(TaskId[]::new));
    }

    private List<String> stopping() {
        return host.live().stream()
                .filter(SimTask::killWanted)
                .map(task -> task.info().name().substring(2))
                .toList();
    }

    private List<Long> graceSeconds() {
        return host.takeCalls().stream()
                .flatMap(call -> call instanceof SchedulerCall.Kill kill ? kill.gracePeriod().stream() : Stream.empty())
                .map(Duration::toSeconds)
                .toList();
    }

    private List<ElasticTasks> elasticReports() {
        return host.takeCalls().stream()
                .flatMap(call -> call instanceof SchedulerCall.ReportElastic report
                        ? Stream.of(report.workload())
                        : Stream.empty())
                .toList();
    }

    private List<Demand> demands() {
        return host.takeCalls().stream()
                .flatMap(call ->
                        call instanceof SchedulerCall.ReportDemand report ? report.changed().stream() : Stream.empty())
                .toList();
    }
}
