package io.moorage.simulation;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.PluginId;
import io.moorage.api.TaskId;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.cron.CronSchedulerFactory;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.service.ServiceSchedulerFactory;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Delays count elapsed time when the clocks are stepped. */
@Tag("simulation")
class ClockWorldsTest {
    private static final PluginId SERVICE = new PluginId("service");
    private static final PluginId CRON = new PluginId("cron");
    private static final PluginId BATCH = new PluginId("batch");
    private static final String TICK = "{'name':'tick','command':'exit 0 1','schedule':'R//PT3S'}";

    private final List<String> slots = new ArrayList<>();
    private final List<Object> changes = new ArrayList<>();
    private SimCluster cluster;

    @BeforeEach
    void boot() {
        boot(1);
    }

    private void boot(long seed) {
        cluster = new SimCluster(seed, 2)
                .host(SERVICE, new ServiceSchedulerFactory())
                .host(CRON, new CronSchedulerFactory())
                .host(BATCH, new BatchSchedulerFactory())
                .withAgentOperator()
                .boot();
        cluster.observe((epoch, turn) -> {
            changes.addAll(turn.changes());
            for (var change : turn.changes()) {
                if (change instanceof LiveChange.TasksLaunched launched) {
                    launched.tasks().stream()
                            .map(task -> task.taskId().value())
                            .filter(id -> id.startsWith("ct."))
                            .forEach(id -> slots.add(id.split("\\.", -1)[1]));
                }
            }
        });
        run(3);
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Seeds.count(2, 40));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepReplacingTasksAndGiveUpNothingUnderRandomSteps(long seed) {
        boot(seed);
        post(SERVICE, "/v2/apps", "{'id':'web','cmd':'run','instances':2,'maxLaunchDelaySeconds':5}");
        var world = cluster.world();
        for (int round = 0; round < 8; round++) {
            cluster.run(world.between(ofSeconds(1), ofSeconds(10)));
            cluster.agents().forEach(agent -> agent.host().killSomeTask());
            cluster.run(world.between(Duration.ZERO, ofSeconds(2)));
            switch (world.below(4)) {
                case 0 -> cluster.master().kill();
                case 1 -> cluster.agents().getFirst().kill();
                default -> {}
            }
            cluster.stepClock(world.between(ofDays(-30), ofDays(30)));
            cluster.heal();
            cluster.runUntil("both instances run", ofSeconds(30), () -> cluster.running("web") == 2);
        }
        assertThat(changes)
                .noneMatch(change -> change instanceof DurableChange.AgentMarkedUnreachable
                        || change instanceof DurableChange.FrameworkTornDown);
    }

    @ParameterizedTest
    @ValueSource(ints = {-30, 30})
    void shouldGiveUpAnAgentAfterTheUsualTime(int days) {
        cluster.agents().getFirst().kill();
        run(20);
        cluster.stepClock(ofDays(days));
        run(40);
        assertThat(changes).noneMatch(DurableChange.AgentMarkedUnreachable.class::isInstance);
        run(40);
        assertThat(changes).anyMatch(DurableChange.AgentMarkedUnreachable.class::isInstance);
        cluster.stepClock(ofDays(days));
        run(5);
        assertThat(changes).noneMatch(DurableChange.AgentMarkedGone.class::isInstance);
    }

    @ParameterizedTest
    @CsvSource({"-1,false", "1,false", "-1,true"})
    void shouldKeepALaunchDelay(int days, boolean whileDown) {
        post(SERVICE, "/v2/apps", "{'id':'web','cmd':'run','backoffSeconds':30}");
        run(5);
        cluster.agents().forEach(agent -> agent.host().killSomeTask());
        run(5);
        step(days, whileDown);
        run(15);
        assertThat(cluster.running("web")).isZero();
        run(30);
        assertThat(cluster.running("web")).isOne();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void shouldKeepTimeLimitsAlsoAcrossLaterRestarts(int days) {
        post(BATCH, "/moorage/v1/batch", "{'id':'job','array':1,'command':'run','timeoutSeconds':90}");
        post(
                CRON,
                "/v1/scheduler/iso8601",
                "{'name':'slow','command':'run','schedule':'R1//P9D','retries':0,'maxCompletionTime':90}");
        run(10);
        var tasks = runningTasks();
        assertThat(tasks).hasSize(2);
        cluster.stepClock(ofDays(days));
        run(10);
        cluster.master().kill();
        cluster.agents().forEach(SimAgent::kill);
        cluster.heal();
        run(60);
        assertThat(runningTasks()).isEqualTo(tasks);
        run(25);
        assertThat(runningTasks()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"-1,false", "1,false", "-1,true"})
    void shouldKeepTheDeadlineOfADrain(int days, boolean whileDown) {
        post(SERVICE, "/v2/apps", "{'id':'web','cmd':'run','upgradeStrategy':{'minHealthySeconds':1000}}");
        run(5);
        var agent = cluster.agents().stream()
                .filter(one -> !one.runningTasks().isEmpty())
                .findFirst()
                .orElseThrow();
        cluster.agentOperator().orElseThrow().move(agent.agentId().orElseThrow(), ofSeconds(40));
        run(5);
        var before = runningTaskIds();

        step(days, whileDown);
        run(20);
        assertThat(runningTaskIds()).containsExactlyInAnyOrderElementsOf(before).hasSize(2);

        run(35);
        assertThat(agent.runningTasks()).isEmpty();
    }

    private List<String> runningTaskIds() {
        return cluster.agents().stream()
                .flatMap(agent -> agent.host().running().stream())
                .map(container -> container.task().taskId().value())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldResumeCronAtTheTrueTimeAndRepeatNoSlot(boolean whileDown) {
        post(CRON, "/v1/scheduler/iso8601", TICK);
        run(10);
        cluster.stepClock(ofDays(1));
        run(20);
        step(-1, whileDown);
        slotsWithin(10);
        assertThat(slotsWithin(30)).isEqualTo(10);

        // when the slots that ran early come due, after a restart
        cluster.master().kill();
        cluster.stepClock(ofDays(1).minusSeconds(90));
        cluster.heal();
        assertThat(slotsWithin(90)).isBetween(15, 26);
        assertThat(slots).doesNotHaveDuplicates();
    }

    @Test
    void shouldExplainWhyCronWaitsAndResumeOnAnEdit() {
        post(CRON, "/v1/scheduler/iso8601", TICK);
        run(10);
        cluster.stepClock(ofDays(1));
        run(200);
        cluster.stepClock(ofDays(-1));
        run(1);
        assertThat(slotsWithin(10)).isZero();
        for (var path : List.of("/moorage/v1/explain/work/cron/", "/moorage/v1/explain/work/cron/tick")) {
            assertThat(Http.send(cluster, CRON, "GET", path, "").body().toUtf8())
                    .contains("Submit the job again");
        }

        post(CRON, "/v1/scheduler/iso8601", TICK);

        assertThat(slotsWithin(30)).isBetween(9, 11);
    }

    @Test
    void shouldStillRunAOneOffJobThatWasSkippedWhileTheClockWasAhead() {
        var start = cluster.world().wallClock().plusSeconds(60).truncatedTo(ChronoUnit.SECONDS);
        post(CRON, "/v1/scheduler/iso8601", TICK.replace("R//", "R1/" + start + "/"));
        cluster.stepClock(ofDays(1));
        run(10);
        cluster.stepClock(ofDays(-1));

        assertThat(slotsWithin(40)).isZero();
        assertThat(slotsWithin(20)).isOne();
    }

    private int slotsWithin(int seconds) {
        int before = slots.size();
        run(seconds);
        return slots.size() - before;
    }

    private List<TaskId> runningTasks() {
        return cluster.agents().stream()
                .flatMap(agent -> agent.runningTasks().stream())
                .map(config -> config.task().taskId())
                .toList();
    }

    private void step(int days, boolean whileDown) {
        if (whileDown) {
            cluster.master().kill();
        }
        cluster.stepClock(ofDays(days));
        cluster.heal();
    }

    private void post(PluginId plugin, String path, String json) {
        var response = Http.send(cluster, plugin, "POST", path, json.replace('\'', '"'));
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 299);
    }

    private void run(int seconds) {
        cluster.run(ofSeconds(seconds));
    }
}
