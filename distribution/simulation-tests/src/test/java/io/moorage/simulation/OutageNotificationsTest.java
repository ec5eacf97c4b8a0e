package io.moorage.simulation;

import static io.moorage.simulation.NotifyingWorkload.STEP_SECONDS;
import static io.moorage.simulation.NotifyingWorkload.WAITING_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import io.moorage.api.scheduler.AgentFate;
import io.moorage.simulation.NotifyingWorkload.Kind;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every cause of an outage against every kind of workload, and the ordinary events that are no outage. */
@Tag("system")
class OutageNotificationsTest {
    private static final int DUE_SECONDS = WAITING_SECONDS + 3 * STEP_SECONDS;

    enum Cause {
        NO_AGENT_FITS,
        AGENT_UNREACHABLE,
        AGENT_DRAINED,
        NEVER_STARTS,
        NEVER_READY,
        READY_ONLY_BRIEFLY,
        LAUNCHES_DROPPED
    }

    static Stream<Arguments> outages() {
        return Stream.of(Cause.values())
                .flatMap(cause -> Stream.of(Kind.values())
                        .filter(kind -> !kind.finite() || !cause.name().contains("READY"))
                        // An engine's readiness check ends with its first success.
                        .filter(kind -> cause != Cause.READY_ONLY_BRIEFLY
                                || !kind.name().startsWith("ENGINE"))
                        .map(kind -> Arguments.of(cause, kind)));
    }

    @ParameterizedTest
    @MethodSource("outages")
    void shouldReportAnOutageInTimeAndOnce(Cause cause, Kind kind) {
        var workload = new NotifyingWorkload(kind);
        var outage = begin(cause, workload);

        workload.pass(WAITING_SECONDS / 2, outage);
        assertThat(workload.events()).doesNotContain("waiting");
        workload.host.restart();
        // The brief returns do not count, and a cron job pauses before it retries.
        workload.pass(DUE_SECONDS - WAITING_SECONDS / 2 + (cause == Cause.READY_ONLY_BRIEFLY ? 20 : 0), outage);
        if (kind == Kind.CRON && (cause == Cause.LAUNCHES_DROPPED || cause == Cause.AGENT_DRAINED)) {
            workload.pass(3 * 60, outage);
        }

        var sent = workload.events();
        assertThat(sent).singleElement().isIn("waiting", cause == Cause.LAUNCHES_DROPPED ? "crashloop" : "waiting");
        workload.host.restart();
        workload.pass(DUE_SECONDS, outage);
        assertThat(workload.events()).isEqualTo(sent);
    }

    /** Starts an outage, and returns what the agent does during it. */
    private static Runnable begin(Cause cause, NotifyingWorkload workload) {
        var host = workload.host;
        if (cause == Cause.NO_AGENT_FITS) {
            host.drainAgent(workload.agent);
            host.addAgent("small", 0.01);
        }
        workload.submit("");
        return switch (cause) {
            case NO_AGENT_FITS, NEVER_STARTS -> () -> {};
            case AGENT_UNREACHABLE -> {
                workload.work(70);
                host.agentDown(workload.agent);
                yield () -> {};
            }
            case AGENT_DRAINED -> {
                workload.work(70);
                host.drainAgent(workload.agent);
                yield () -> {};
            }
            case NEVER_READY -> host::progress;
            case READY_ONLY_BRIEFLY -> {
                workload.work(70);
                yield () -> workload.reachable()
                        .forEach(task -> workload.report(task, host.now().getEpochSecond() % 50 < STEP_SECONDS));
            }
            case LAUNCHES_DROPPED -> () -> workload.endAll(TaskState.TASK_DROPPED);
        };
    }

    @ParameterizedTest
    @EnumSource
    void shouldReportRepeatedFailuresOnceAlthoughTasksRunBetweenThem(Kind kind) {
        var workload = new NotifyingWorkload(kind).submit("");
        for (int failures = 0; failures < 5; failures++) {
            workload.work(160);
            assertThat(workload.events()).hasSize(failures < 3 ? 0 : 1);
            workload.endAll(TaskState.TASK_FAILED);
            workload.work(STEP_SECONDS);
            workload.host.restart();
        }

        assertThat(workload.events()).containsExactly(kind.finite() ? "waiting" : "crashloop");
        assertThat(workload.lastMessage()).contains(kind.finite() ? "being retried" : "moor logs ");
        if (!kind.finite()) {
            assertThat(workload.work(400).events()).containsExactly("crashloop", "recovery");
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldSendNothingForOneFailureAndAFailover(Kind kind) {
        var workload = new NotifyingWorkload(kind).submit("").work(70);

        workload.endAll(TaskState.TASK_FAILED);
        workload.work(DUE_SECONDS);
        workload.host.outage(Duration.ofHours(1));

        assertThat(workload.work(DUE_SECONDS).events()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVICE_WITH_VOLUME", "POD_WITH_VOLUME"})
    void shouldNameTheStateOfAVolumesAgentAndReportTheRecovery(Kind kind) {
        var workload = new NotifyingWorkload(kind).submit("").work(70);
        workload.host.addAgent("b", 16);

        workload.host.drainAgent(workload.agent);
        assertThat(workload.work(DUE_SECONDS).lastMessage()).contains("'a.host' (a), which is drained.");
        workload.host.reactivateAgent(workload.agent);
        workload.work(150);
        workload.host.agentDown(workload.agent);

        assertThat(workload.work(DUE_SECONDS).lastMessage()).contains("0 of 1 ready", "is unreachable");
        assertThat(workload.events()).containsExactly("waiting", "recovery", "waiting");
    }

    @Test
    void shouldReportOneLostInstanceAndThenTheLossOfAll() {
        var workload = new NotifyingWorkload(Kind.SERVICE_WITH_VOLUME);
        var other = workload.host.addAgent("b", 16);
        workload.submit(",'instances':2,'constraints':[['hostname','UNIQUE']]").work(70);

        workload.host.agentDown(other);
        assertThat(workload.work(DUE_SECONDS).lastMessage()).contains("1 of 2 ready", "'b.host'");
        workload.host.agentDown(workload.agent);

        assertThat(workload.work(DUE_SECONDS).lastMessage()).contains("is down. 0 of 2 ready");
    }

    @Test
    void shouldReportAnOutageAfterADeploymentHasMissedItsDeadline() {
        var workload = new NotifyingWorkload(Kind.SERVICE).submit("").work(70);
        workload.submit(",'cpus':99,'upgradeStrategy':{'progressDeadlineSeconds':20}")
                .work(DUE_SECONDS);

        workload.host.agentDown(workload.agent);

        assertThat(workload.work(DUE_SECONDS).events()).containsExactly("failure", "waiting");
    }

    @Test
    void shouldSendNothingForASlowRolloutThatAdvancesOrForScalingToZero() {
        var fields = ",'instances':5,'upgradeStrategy':{'minimumHealthCapacity':0.8,'maximumOverCapacity':0}";
        var workload = new NotifyingWorkload(Kind.SERVICE).submit(fields).work(70);

        workload.submit(fields + ",'env':{'V':'2'}");
        for (int instance = 0; instance < 4; instance++) {
            workload.pass(60, workload.host::progress);
            assertThat(workload.row().get("ready").asInt()).isEqualTo(4);
            workload.work(STEP_SECONDS);
        }
        workload.submit(",'instances':0").work(2 * DUE_SECONDS);

        assertThat(workload.events()).isEmpty();
    }

    @Test
    void shouldReportAHungCronRunButNotOneThatAlwaysSkipsOthers() {
        var workload = new NotifyingWorkload(Kind.CRON).submitOnly("'command':'x','schedule':'R//PT60S'");
        workload.work(300).endAll(TaskState.TASK_FINISHED);
        assertThat(workload.lastMessage()).contains("later runs are being skipped");

        workload.work(330).endAll(TaskState.TASK_FINISHED);
        assertThat(workload.events()).hasSize(1);

        assertThat(workload.work(60 + 330 + DUE_SECONDS).events()).containsExactly("waiting", "waiting");
    }

    @Test
    void shouldReportAHungCronRunThatQueuesOthers() {
        var workload =
                new NotifyingWorkload(Kind.CRON).submitOnly("'command':'x','schedule':'R//PT60S','overlap':'queue'");

        assertThat(workload.work(WAITING_SECONDS).events()).isEmpty();
        assertThat(workload.work(60 + DUE_SECONDS).events()).containsExactly("waiting");
        assertThat(workload.lastMessage()).contains("later runs are waiting");
    }

    @Test
    void shouldReportOverlappingCronRunsThatHangUnlessLaterOnesSucceed() {
        var workload =
                new NotifyingWorkload(Kind.CRON).submitOnly("'command':'x','schedule':'R//PT300S','overlap':'allow'");
        var hung = workload.work(20).reachable().getFirst().info().taskId();
        for (int runs = 0; runs < 2; runs++) {
            workload.work(300).reachable().stream()
                    .map(task -> task.info().taskId())
                    .filter(task -> !task.equals(hung))
                    .forEach(task -> workload.host.update(task, TaskState.TASK_FINISHED));
        }
        assertThat(workload.work(300).events()).isEmpty();

        assertThat(workload.work(320 + DUE_SECONDS).events()).containsExactly("waiting");
        assertThat(workload.lastMessage()).contains("piling up");
        assertThat(workload.work(900).events()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "R//PT1H, skip, 4000, 1",
        "R2//PT1H, skip, 4000, 1",
        "R//PT30S, skip, 4000, 1",
        "R//PT30S, skip, 100, 0",
        "R//PT1H, skip, 3000, 0",
        "R//PT1H, latest, 8000, 0"
    })
    void shouldReportCronRunsThatWereMissedWithoutAMaster(String schedule, String missed, int seconds, int reports) {
        var workload = new NotifyingWorkload(Kind.CRON)
                .submitOnly("'command':'x','schedule':'%s','missedRuns':'%s'".formatted(schedule, missed));
        workload.work(10).endAll(TaskState.TASK_FINISHED);

        workload.host.outage(Duration.ofSeconds(seconds));
        workload.work(10).host.restart();

        assertThat(workload.work(10).events()).hasSize(reports);
        if (reports > 0) {
            assertThat(workload.lastMessage()).contains("has missed runs", "after an outage");
        }
    }

    @Test
    void shouldReportCronRunsThatAreAlwaysReplacedButNotEverySecondOne() {
        var workload =
                new NotifyingWorkload(Kind.CRON).submitOnly("'command':'x','schedule':'R//PT300S','overlap':'replace'");
        for (int pairs = 0; pairs < 2; pairs++) {
            workload.work(550).endAll(TaskState.TASK_FINISHED);
            workload.work(50);
        }
        assertThat(workload.events()).isEmpty();

        assertThat(workload.work(640 + DUE_SECONDS).events()).containsExactly("waiting");
        assertThat(workload.lastMessage()).contains("the next one replaces them");
        workload.host.restart();
        assertThat(workload.work(900).events()).hasSize(1);
    }

    @Test
    void shouldReportUnplacedCronRunsThatReplaceEachOther() {
        var workload = new NotifyingWorkload(Kind.CRON)
                .submitOnly("'command':'x','schedule':'R//PT5S','overlap':'replace','cpus':99");

        assertThat(workload.work(DUE_SECONDS).events()).containsExactly("waiting");
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVICE_WITH_VOLUME", "POD_WITH_VOLUME"})
    void shouldReportALostVolumeOnceAndShowItUntilTheWorkloadIsRemoved(Kind kind) {
        var workload = new NotifyingWorkload(kind).submit("").work(70);
        workload.host.addAgent("b", 16);

        workload.markGone();
        workload.work(10).host.restart();
        workload.host.recovered(workload.agent, AgentFate.GONE);

        assertThat(workload.work(10).events()).containsExactly("failure");
        assertThat(workload.lastMessage()).contains("has lost data. Agent 'a.host' (a) was marked gone");
        assertThat(workload.row().at("/details/dataLoss").asText()).contains("on it is lost");
        assertThat(workload.row().path("events").toString()).contains("lost the data");
        workload.remove();
        assertThat(workload.work(20).submit("").row().at("/details/dataLoss").isMissingNode())
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVICE_WITH_VOLUME", "POD_WITH_VOLUME"})
    void shouldHoldAnInstanceWithoutItsDataAndMentionTheLossInTheRecovery(Kind kind) {
        var workload = new NotifyingWorkload(kind).submit("").work(70);
        var task = workload.host.live().getFirst().info().taskId();
        workload.host.addAgent("b", 16);
        workload.submit(",'onVolumeLoss':'hold'").work(20).host.restart();
        assertThat(workload.host.live()).map(live -> live.info().taskId()).containsExactly(task);

        workload.markGone();
        assertThat(workload.work(DUE_SECONDS).lastMessage()).contains("is held", "onVolumeLoss: replace");
        assertThat(workload.host.live()).isEmpty();

        workload.submit(",'onVolumeLoss':'replace'").work(80);
        assertThat(workload.events()).containsExactly("failure", "waiting", "recovery");
        assertThat(workload.lastMessage()).contains("'data' on it is lost");
    }

    @Test
    void shouldReportTheLostVolumeOfAnEngineOnce() {
        var workload = new NotifyingWorkload(Kind.ENGINE_WITH_VOLUME).submit("").work(70);
        var volume = workload.host.volumes().holders().firstKey();

        workload.host.volumes().report(volume, "LOST", "Its agent is gone.");
        workload.work(70).host.restart();

        assertThat(workload.work(70).events()).containsExactly("failure");
        assertThat(workload.lastMessage()).contains("has lost volume '%s'".formatted(volume));
    }
}
