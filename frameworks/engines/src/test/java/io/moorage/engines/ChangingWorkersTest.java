package io.moorage.engines;

import static io.moorage.engines.AdjustingHost.TOY;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.ExecutorId;
import io.moorage.api.TaskMailbox;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.testkit.SchedulerHost;
import io.moorage.testkit.SimTask;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changed workers are replaced a few at a time, while their head keeps running. */
class ChangingWorkersTest {
    private static final String LARGER = ", 'components': {'worker': {'mem': '512MiB'}}";

    private final AdjustingHost cluster = new AdjustingHost();
    private final EngineHost engine = cluster.engine;
    private final SchedulerHost host = cluster.host;

    private static boolean isLarger(SimTask task) {
        return "512".equals(task.info().command().environment().get("MEM"));
    }

    private void confirm(SimTask task, TaskMailbox.Request request, boolean written) {
        host.sendMessage(new SchedulerEvent.ExecutorMessage(
                task.info().agentId(),
                new ExecutorId(task.info().taskId().value()),
                new TaskMailbox.Reply(request.id(), true, written, -1, "boot", Blob.EMPTY).encode()));
    }

    @ParameterizedTest
    @CsvSource({"ray,head,worker", "dask,scheduler,worker", "hadoop,resourcemanager,nodemanager"})
    void shouldKeepTheHeadOfABundledTemplate(String template, String head, String worker) {
        host.addAgent("c", 8);
        var fields = "'template': '%s', 'volumes': {}, 'components': {%s'%s': {%s}}";
        var small = template.equals("hadoop") ? "'datanode': {'volumes': {'data': {'size': '1GiB'}}}, " : "";
        cluster.run(fields.formatted(template, small, worker, ""));
        var before = engine.task(head + "-0");

        cluster.run(fields.formatted(template, small, worker, "'cpus': 2, 'scale': {'max': 3}"));

        assertThat(engine.task(head + "-0")).isSameAs(before);
        assertThat(engine.env(worker + "-1")).containsEntry("CPUS", "2");
        assertThat(engine.field("/state")).isEqualTo("READY");
    }

    @Test
    void shouldTellAHeadWithoutWorkersTheirNewSizeUntilItsAgentConfirms() {
        cluster.run(TOY + ", 'scale': {'min': 0, 'max': 2}");
        var head = engine.task("head-0");
        var earlier = engine.takeUpdates(head).getLast();

        cluster.put(TOY + ", 'scale': {'min': 0, 'max': 2}, 'components': {'worker': {'cpus': 3}}");
        var request = engine.takeUpdates(head).getLast();
        assertThat(request.inbox().toUtf8()).isEqualTo("WORKER_CPUS=3\nWORKER_GPUS=0\nWORKER_MEM=256\n");
        confirm(head, earlier, true);
        confirm(head, request, false);
        host.advance(Duration.ofSeconds(6));
        assertThat(engine.takeUpdates(head)).containsExactly(request);

        confirm(head, request, true);
        host.advance(Duration.ofMinutes(20));
        assertThat(engine.takeUpdates(head)).isEmpty();
        host.restart();
        assertThat(engine.takeUpdates(head))
                .extracting(TaskMailbox.Request::inbox)
                .contains(request.inbox());
        assertThat(head.killWanted()).isFalse();
    }

    @Test
    void shouldRestartAHeadThatReadsSizesOnlyFromItsVariables() {
        var fixed = TOY.replace(". $ENGINE_UPDATES; ", "");
        cluster.run(fixed);

        cluster.run(fixed + LARGER);

        assertThat(engine.env("head-0")).containsEntry("WORKER_MEM", "512");
    }

    @Test
    void shouldKeepSeparateDemandsApartWhenALimitGrows() {
        var fields = TOY + """
                , 'components': {'head': {'separateDemands': true}, 'worker': {'scale': {'min': 0, 'max': 2}},
                  'big': {'command': 'serve', 'scalable': true, 'scale': {'min': 0, 'max': %d}, 'demandFrom': 'head'}}""";
        cluster.run(fields.formatted(1));
        var head = engine.task("head-0");
        assertThat(engine.env("head-0")).containsEntry("ENGINE_DEMANDS", "big:0:56 worker:57:57");

        cluster.put(fields.formatted(80));
        host.restart();
        engine.report(head, 10 + 57 + 1);
        engine.report(head, 10 + 3);
        cluster.launch();

        assertThat(engine.names()).containsExactly("big-0", "big-1", "big-2", "head-0", "worker-0");
        engine.report(head, 10 + 56);
        assertThat(engine.field("/desired")).isEqualTo("82");
        assertThat(head.killWanted()).isFalse();
    }

    @Test
    void shouldReplaceAQuarterAndWaitForBothTheOldAndTheNewWorkers() {
        cluster.run(TOY + ", 'instances': 8");

        cluster.put(TOY + ", 'instances': 8" + LARGER);
        assertThat(cluster.leaving())
                .hasSize(2)
                .allSatisfy(task -> assertThat(cluster.gracePeriod(task)).contains(Duration.ofMinutes(10)));
        assertThat(engine.field("/notes/0")).contains("'worker' with earlier settings: 6");

        cluster.launchReady();
        assertThat(cluster.workers()).hasSize(10);
        assertThat(cluster.leaving()).hasSize(2);

        cluster.finishLeaving();
        assertThat(cluster.leaving()).hasSize(2);
        cluster.finishLeaving();
        cluster.launch();
        assertThat(cluster.leaving()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void shouldNeverLackMoreThanAQuarterThroughFailoversAndSlowStops(int seed) {
        var random = new Random(seed);
        cluster.run(TOY + ", 'instances': 12");
        var head = engine.task("head-0");
        cluster.put(TOY + ", 'instances': 12" + LARGER);

        for (int step = 0; step < 60; step++) {
            switch (random.nextInt(4)) {
                case 0 -> host.restart();
                case 1 -> cluster.launch();
                case 2 -> cluster.launchReady();
                default -> cluster.finishLeaving();
            }
            assertThat(cluster.leaving()).as("seed %d, step %d", seed, step).hasSizeLessThanOrEqualTo(3);
            assertThat(Integer.parseInt(engine.field("/ready"))).isGreaterThanOrEqualTo(1 + 9);
        }
        engine.converge();

        assertThat(cluster.workers()).hasSize(12).allMatch(ChangingWorkersTest::isLarger);
        assertThat(engine.task("head-0")).isSameAs(head);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'instances': 4", "'scale': {'min': 0, 'max': 4}"})
    void shouldLoseOnlyOneWorkerToSettingsThatFailAndRecoverWhenTheyAreReverted(String count) {
        cluster.run(TOY + ", " + count);
        engine.report(engine.task("head-0"), 14);
        cluster.launch();
        cluster.workers().forEach(task -> engine.report(task, 0));

        cluster.put(TOY + ", " + count + LARGER);
        for (int attempt = 0; attempt < 6; attempt++) {
            cluster.launch();
            cluster.finishLeaving();
            cluster.workers().stream().filter(ChangingWorkersTest::isLarger).forEach(task -> engine.exit(task, 1));
        }
        assertThat(engine.field("/state")).isEqualTo("FAILED");
        var survivors = cluster.workers();
        assertThat(survivors).hasSize(3).noneMatch(SimTask::killWanted);

        cluster.put(TOY + ", " + count);
        cluster.launch();
        assertThat(cluster.workers()).hasSize(4).containsAll(survivors);
    }

    @Test
    void shouldKeepMostWorkersWhenTheNewSizeFitsNowhere() {
        cluster.run(TOY + ", 'instances': 4");

        cluster.run(TOY + ", 'instances': 4, 'components': {'worker': {'cpus': 64}}");

        assertThat(cluster.workers()).hasSize(3);
    }

    @Test
    void shouldStartTheSuccessorOfTheOnlyAddedWorkerWhileItDrains() {
        cluster.run(TOY + ", 'scale': {'min': 0, 'max': 1}");
        engine.report(engine.task("head-0"), 11);
        cluster.launch();
        engine.report(engine.task("worker-0"), 3);

        cluster.put(TOY + ", 'scale': {'min': 0, 'max': 1}" + LARGER);
        cluster.launch();

        assertThat(cluster.leaving()).containsExactly(engine.task("worker-0"));
        assertThat(engine.env("worker-1")).containsEntry("MEM", "512");
    }

    @Test
    void shouldReplaceIdleWorkersFirstAndPinnedOnesLast() {
        cluster.run(TOY + ", 'instances': 3");
        engine.report(engine.task("worker-0"), 3);
        engine.report(engine.task("worker-2"), 2);

        cluster.put(TOY + ", 'instances': 3" + LARGER);

        assertThat(cluster.leaving()).containsExactly(engine.task("worker-2"));
    }

    @Test
    void shouldRestartWorkersWithVolumesOneAtATimeInTheirPlace() {
        var fields = TOY + ", 'instances': 8, 'components': {'worker': {'volumes': {'data': {'size': '16MiB'}}%s}}";
        cluster.run(fields.formatted(""));
        var agent = engine.task("worker-0").info().agentId();

        cluster.put(fields.formatted(", 'env': {'A': 'b'}"));
        assertThat(cluster.leaving()).containsExactly(engine.task("worker-0"));
        assertThat(cluster.gracePeriod(engine.task("worker-0"))).contains(Duration.ofSeconds(30));
        cluster.finishLeaving();
        cluster.launch();

        assertThat(cluster.leaving()).isEmpty();
        assertThat(engine.env("worker-0")).containsEntry("A", "b");
        assertThat(engine.task("worker-0").info().agentId()).isEqualTo(agent);
    }

    @Test
    void shouldNotMixVersionsWhenTheHeadChangesToo() {
        cluster.run(TOY + ", 'instances': 4");

        cluster.put(TOY + ", 'instances': 4, 'env': {'A': 'b'}");

        assertThat(cluster.leaving()).hasSize(5);
    }

    @Test
    void shouldWarnIfAHeadThatReadsFixedSizesRestarts() {
        var fields = TOY.replace(". $ENGINE_UPDATES; ", "");
        cluster.run(fields);

        var response = engine.put(fields + ", 'components': {'worker': {'cpus': 2}}");

        assertThat(engine.task("head-0").killWanted()).isTrue();
        assertThat(response.body().toUtf8()).contains("restarts 'head'");
    }

    @ParameterizedTest
    @CsvSource({"ray,head", "dask,scheduler"})
    void shouldKeepTheHeadOfAnImportedEngineWhenItsWorkersChange(String template, String head) {
        var definition = "{'id': 'c', 'template': '%s', 'components': {'worker': {%s}}}";
        host.request("POST", EngineHost.PATH, definition.formatted(template, ""));
        engine.converge();
        var before = engine.task(head + "-0");

        var response = host.request("POST", EngineHost.PATH, definition.formatted(template, "'cpus': 2"));
        engine.converge();

        assertThat(before.killWanted()).isFalse();
        assertThat(engine.env(cluster.workers().getFirst().info().name().substring(2)))
                .containsEntry("CPUS", "2");
        assertThat(response.body().toUtf8()).doesNotContain("warnings");
    }
}
