package io.moorage.engines;

import static io.moorage.engines.AdjustingHost.TOY;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskState;
import io.moorage.testkit.SchedulerHost;
import io.moorage.testkit.SimTask;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Drains, maintenance, preemption and removal leave workers time for their stop hook. */
class LeavingWorkersTest {
    private final AdjustingHost cluster = new AdjustingHost();
    private final EngineHost engine = cluster.engine;
    private final SchedulerHost host = cluster.host;

    private static AgentId agent(SimTask task) {
        return task.info().agentId();
    }

    private SimTask startOneWorker(String fields) {
        cluster.run(TOY + ", 'instances': 1" + fields);
        assertThat(agent(engine.task("worker-0"))).isNotEqualTo(agent(engine.task("head-0")));
        return engine.task("worker-0");
    }

    private void killing(SimTask task, StatusReason reason) {
        host.send(host.masterStatus(task.info().taskId(), Optional.of(agent(task)), TaskState.TASK_KILLING, reason));
    }

    @Test
    void shouldDrainAWorkerUntilTheDeadlineWhileItsReplacementStartsElsewhere() {
        var worker = startOneWorker("");

        cluster.drain(agent(worker), Duration.ofMinutes(5));
        cluster.launch();

        assertThat(cluster.leaving()).containsExactly(worker);
        assertThat(cluster.gracePeriod(worker)).contains(Duration.ofMinutes(5));
        assertThat(cluster.keepsWaiting(agent(worker))).isTrue();
        assertThat(agent(engine.task("worker-1"))).isNotEqualTo(agent(worker));
    }

    @Test
    void shouldFollowAnEarlierDeadlineAlsoAfterAFailover() {
        var worker = startOneWorker("");
        cluster.drain(agent(worker), Duration.ofHours(5));
        host.restart();

        cluster.drain(agent(worker), Duration.ofMinutes(1));

        assertThat(cluster.gracePeriod(worker)).contains(Duration.ofMinutes(1));
    }

    @Test
    void shouldShortenAScaleDownThatWouldOutlastADrain() {
        var worker = startOneWorker("");
        engine.scale(0, "");
        assertThat(cluster.gracePeriod(worker)).contains(Duration.ofDays(1));

        cluster.drain(agent(worker), Duration.ofMinutes(5));

        assertThat(cluster.gracePeriod(worker)).contains(Duration.ofMinutes(5));
    }

    @Test
    void shouldKeepTheHeadUntilTheWorkersBesideItHaveLeftAndThenMoveIt() {
        cluster.run(TOY + ", 'instances': 4");
        var head = engine.task("head-0");

        cluster.drain(agent(head), Duration.ofMinutes(5));
        assertThat(cluster.leaving()).isNotEmpty().doesNotContain(head);
        assertThat(cluster.keepsWaiting(agent(head))).isTrue();
        cluster.finishLeaving();
        cluster.launch();
        assertThat(cluster.keepsWaiting(agent(head))).isFalse();

        host.drainAgent(agent(head));
        engine.converge();
        assertThat(host.live()).hasSize(5).noneMatch(task -> agent(task).equals(agent(head)));
    }

    @Test
    void shouldGiveOnlyTheStopTimeoutInADrainWithoutTime() {
        var worker = startOneWorker("");

        killing(worker, StatusReason.AGENT_DRAINING);

        assertThat(cluster.gracePeriod(worker)).contains(Duration.ofSeconds(30));
    }

    @Test
    void shouldLeaveShortlyBeforeMaintenanceAndNotReturnToTheAgent() {
        var worker = startOneWorker("");
        host.maintainAgent(agent(worker), Duration.ofMinutes(30));
        cluster.launch();
        assertThat(cluster.leaving()).isEmpty();

        host.advance(Duration.ofMinutes(16));
        cluster.launch();
        assertThat(cluster.gracePeriod(worker).orElseThrow()).isBetween(Duration.ofMinutes(13), Duration.ofMinutes(14));
        engine.converge();

        assertThat(host.tasksOn(agent(worker))).isEmpty();
        assertThat(engine.field("/state")).isEqualTo("READY");
    }

    @Test
    void shouldLetAWorkerWithAVolumeMoveItsDataInADrainButNotForMaintenance() {
        var worker = startOneWorker(", 'components': {'worker': {'volumes': {'data': {'size': '16MiB'}}}}");
        host.maintainAgent(agent(worker), Duration.ofMinutes(5));
        cluster.launch();
        assertThat(cluster.leaving()).isEmpty();

        cluster.drain(agent(worker), Duration.ofHours(6));
        assertThat(cluster.gracePeriod(worker)).contains(Duration.ofHours(6));
        cluster.finishLeaving();
        host.cancelMaintenance(agent(worker));
        engine.converge();

        assertThat(cluster.workers()).extracting(LeavingWorkersTest::agent).containsExactly(agent(worker));
    }

    @Test
    void shouldReplaceAPreemptedWorkerWhileItHasTheTimeOfAHandOver() {
        var worker = startOneWorker(", 'handOverTimeout': '4m'");
        assertThat(worker.info().killGracePeriod()).contains(Duration.ofMinutes(4));
        assertThat(engine.settings("worker-0").shutdownGrace()).contains(Duration.ofSeconds(30));

        killing(worker, StatusReason.CONTAINER_PREEMPTED);
        cluster.launch();

        assertThat(engine.names()).containsExactly("head-0", "worker-0", "worker-1");
        assertThat(cluster.leaving()).isEmpty();
    }

    @Test
    void shouldGiveARevocableWorkerNoMoreTimeAndNotDelayADrainForIt() {
        cluster.run(TOY + ", 'instances': 1, 'revocable': true");
        var worker = engine.task("worker-0");

        cluster.drain(agent(worker), Duration.ofMinutes(5));

        assertThat(worker.info().killGracePeriod()).contains(Duration.ofSeconds(30));
        assertThat(cluster.keepsWaiting(agent(worker))).isFalse();
    }

    @Test
    void shouldRemoveTheHeadOnlyAfterItsWorkersAlsoAcrossAFailover() {
        var worker = startOneWorker("");

        host.request("DELETE", EngineHost.PATH + "/c", "");
        assertThat(engine.takeUpdates(worker).getLast().inbox().toUtf8()).isEqualTo("ENGINE_REMOVED=true\n");
        host.restart();

        assertThat(cluster.leaving()).containsExactly(worker);
        assertThat(cluster.gracePeriod(worker)).contains(Duration.ofMinutes(10));
        assertThat(engine.field("/message")).contains("worker-0", "moor rm c --force");
        cluster.finishLeaving();
        assertThat(cluster.leaving()).containsExactly(engine.task("head-0"));
        cluster.finishLeaving();
        assertThat(host.request("GET", EngineHost.PATH + "/c", "").status()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"?force=true", "?purge=true"})
    void shouldStopWaitingForARemovalOnRequest(String query) {
        var worker = startOneWorker("");
        host.request("DELETE", EngineHost.PATH + "/c", "");

        host.request("DELETE", EngineHost.PATH + "/c" + query, "");

        assertThat(cluster.leaving()).hasSize(2);
        assertThat(cluster.gracePeriod(worker)).contains(Duration.ofSeconds(30));
    }

    @Test
    void shouldNotLetARemovalWaitForAHeadThatIsGone() {
        var worker = startOneWorker("");
        host.request("DELETE", EngineHost.PATH + "/c", "");

        engine.exit(engine.task("head-0"), 1);

        assertThat(cluster.gracePeriod(worker)).contains(Duration.ofSeconds(30));
    }

    @Test
    void shouldKeepTheHeadWhenARemovalIsUndone() {
        startOneWorker("");
        var head = engine.task("head-0");
        host.request("DELETE", EngineHost.PATH + "/c", "");

        cluster.run(TOY + ", 'instances': 1");

        assertThat(engine.task("head-0")).isSameAs(head);
        assertThat(engine.field("/state")).isEqualTo("READY");
    }

    @Test
    void shouldDrainAComponentThatTheDefinitionDrops() {
        cluster.run(TOY + ", 'components': {'extra': {'command': 'serve', 'scalable': true, 'stop': 'leave'}}");
        var extra = engine.task("extra-0");

        cluster.put(TOY);

        assertThat(cluster.leaving()).containsExactly(extra);
        assertThat(cluster.gracePeriod(extra)).isEmpty();
        assertThat(extra.info().killGracePeriod()).contains(Duration.ofMinutes(10));
    }
}
