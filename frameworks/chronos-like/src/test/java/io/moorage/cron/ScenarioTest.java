package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Accept;
import io.moorage.api.scheduler.SchedulerCall.Delete;
import io.moorage.api.scheduler.SchedulerCall.Put;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the framework does, as its users see it. Its time begins at midnight of 2026-01-01, UTC. */
@Tag("slow")
class ScenarioTest extends CronScenario {

    @Test
    void shouldFireEachSlotOnceAndKeepHowItEnded() {
        // given
        create("a", EVERY_MINUTE + ",'retries':0");

        // when
        host.advance(MINUTE);
        end(onlyTask("a"), TaskState.TASK_FINISHED);
        host.advance(MINUTE);
        var failing = onlyTask("a");
        end(failing, TaskState.TASK_FAILED);

        // then
        assertThat(job("a").get("successCount").asInt()).isEqualTo(1);
        assertThat(job("a").get("errorCount").asInt()).isEqualTo(1);
        assertThat(job("a").get("schedule").asText()).isEqualTo("R/2026-01-01T00:03:00.000Z/PT1M");
        assertThat(history("a", "outcome")).containsExactly("FAILED", "SUCCEEDED");
        var newest = history("a").get(0);
        assertThat(newest.at("/exit/code").asInt()).isEqualTo(3);
        assertThat(newest.get("due").asText()).isEqualTo("2026-01-01T00:02:00.000Z");
        assertThat(newest.get("taskId").asText())
                .isEqualTo(failing.info().taskId().value());
    }

    @Test
    void shouldCommitASlotBeforeItsLaunchAndTheInstanceBesideIt() {
        // given
        create("a", EVERY_MINUTE);
        host.takeCalls();

        // when
        host.advance(MINUTE);
        var decided = host.takeCalls();
        host.offer();
        var launched = host.takeCalls();

        // then
        assertThat(keys(decided, Put.class)).anyMatch(key -> key.startsWith("wave:"));
        assertThat(decided).noneMatch(Accept.class::isInstance);
        assertThat(launched).anyMatch(Accept.class::isInstance);
        assertThat(keys(launched, Delete.class)).anyMatch(key -> key.startsWith("wave:"));
    }

    @Test
    void shouldFireOnceWhenTheLeaderDiesAtAnyMomentBetweenSlotAndLaunch() {
        // given
        create("a", EVERY_MINUTE);

        // when the decision is lost, then made, then the leader dies, then the launch is lost
        host.loseNextBatch();
        host.advance(MINUTE);
        host.restart();
        host.loseNextBatch();
        host.offer();
        host.offer();
        host.restart();
        host.offer();

        // then
        assertThat(host.live("a")).hasSize(1);
        assertThat(host.tasks()).hasSize(1);
    }

    @Test
    void shouldRunLateWithinEpsilonAndTellWhatAnOutageCost() {
        // given
        create("a", EVERY_MINUTE + ",'epsilon':'PT90S'");

        // when nobody leads from 00:00:30 to 01:00:30
        host.advance(Duration.ofSeconds(30));
        host.outage(Duration.ofMinutes(60));
        host.offer();

        // then the slot of 00:59 runs late, that of 01:00 finds it running, and the 58 before are told
        assertThat(onlyTask("a").info().command().environment())
                .containsEntry("CHRONOS_JOB_RUN_TIME", millis("2026-01-01T00:59:00Z"));
        assertThat(history("a", "missed")).containsExactly("TOGETHER", "LATE");
        assertThat(history("a").get(1).get("first").asText()).isEqualTo("2026-01-01T00:01:00.000Z");
        assertThat(history("a").get(1).get("count").asInt()).isEqualTo(58);
    }

    @Test
    void shouldNotLetTwoRunsOverlapUnlessTheyMay() {
        // given
        create("one", EVERY_MINUTE);
        create("many", EVERY_MINUTE + ",'concurrent':true");

        // when nothing ends for three slots
        for (int i = 0; i < 3; i++) {
            host.advance(MINUTE);
            host.offer();
            host.progress();
        }

        // then
        assertThat(host.live("one")).hasSize(1);
        assertThat(host.live("many")).hasSize(3);
        assertThat(history("one").get(0).get("missed").asText()).isEqualTo("CONCURRENT");
        assertThat(history("one").get(0).get("count").asInt()).isEqualTo(2);
        assertThat(job("one?embed=moorage.explain")
                        .get("moorage.explain")
                        .get("sentences")
                        .toString())
                .contains("The run scheduled for 2026-01-01T00:01:00Z is on agent 'a1.host' (a1)");
    }

    @Test
    void shouldTryAgainAfterAMinuteAndCountOneError() {
        // given
        create("a", "'schedule':'R1/2026-01-01T00:01:00Z/PT1H','retries':2");

        // when
        host.advance(MINUTE);
        for (int attempt = 0; attempt < 3; attempt++) {
            var task = onlyTask("a");
            assertThat(task.info().command().environment())
                    .containsEntry("CHRONOS_JOB_RUN_ATTEMPT", Integer.toString(attempt))
                    .containsEntry("CHRONOS_JOB_RUN_TIME", millis("2026-01-01T00:01:00Z"));
            end(task, TaskState.TASK_FAILED);
            host.offer();
            assertThat(host.live("a")).as("not at once").isEmpty();
            host.advance(MINUTE);
        }

        // then
        host.offer();
        assertThat(host.live("a")).isEmpty();
        assertThat(history("a", "attempt")).containsExactly("2", "1", "0");
        assertThat(job("a").get("errorCount").asInt()).isEqualTo(1);
        assertThat(job("a").get("lastError").asText()).isNotEmpty();
    }

    @Test
    void shouldKeepARetryOverALossOfTheLeader() {
        // given
        create("a", "'schedule':'R1/2026-01-01T00:01:00Z/PT1H'");
        host.advance(MINUTE);
        end(onlyTask("a"), TaskState.TASK_FAILED);

        // when
        host.restart();
        host.offer();
        assertThat(host.live("a")).isEmpty();
        host.advance(MINUTE);

        // then
        assertThat(onlyTask("a").info().command().environment()).containsEntry("CHRONOS_JOB_RUN_ATTEMPT", "1");
    }

    @Test
    void shouldEndWhatTakesTooLong() {
        // given
        create("a", "'schedule':'R1/2026-01-01T00:01:00Z/PT1H','maxCompletionTime':30");
        host.advance(MINUTE);
        var task = onlyTask("a");

        // when
        host.advance(Duration.ofSeconds(29));
        assertThat(task.killWanted()).isFalse();
        host.advance(Duration.ofSeconds(1));
        assertThat(task.killWanted()).isTrue();
        host.progress();
        host.settle(90);

        // then
        assertThat(history("a", "outcome")).containsExactly("TIMED_OUT");
        assertThat(host.tasks()).as("it is not tried again").hasSize(1);
    }

    @Test
    void shouldWaitForAnAttemptAsLongAsItReportsProgress() {
        // given
        create("a", "'schedule':'R1//P1D'");
        host.offer();
        var task = host.live().getFirst();

        // when
        for (int minute = 0; minute < 12; minute++) {
            host.update(task.info().taskId(), TaskState.TASK_STARTING);
            host.advance(MINUTE);
        }

        // then
        assertThat(task.killWanted()).isFalse();
        host.advance(Duration.ofMinutes(4));
        assertThat(task.killWanted()).isTrue();
    }

    @Test
    void shouldRunNothingWhileDisabledAndTellWhatThatCost() {
        // given
        create("a", EVERY_MINUTE + ",'disabled':true");

        // when
        host.advance(Duration.ofMinutes(5).plusMillis(1));
        host.offer();
        assertThat(host.tasks()).isEmpty();
        create("a", EVERY_MINUTE);

        // then
        assertThat(history("a", "missed")).containsExactly("DISABLED");
        assertThat(history("a").get(0).get("count").asInt()).isEqualTo(5);
        host.advance(MINUTE);
        assertThat(onlyTask("a").info().command().environment())
                .containsEntry("CHRONOS_JOB_RUN_TIME", millis("2026-01-01T00:06:00Z"));
    }

    @Test
    void shouldRunAfterAllParentsHaveSucceededSinceItsLastRun() {
        // given
        create("p1", "'schedule':'R/2030-01-01T00:00:00Z/P1D','retries':0");
        create("p2", "'schedule':'R/2030-01-01T00:00:00Z/P1D','retries':0");
        depend("child", "'parents':['p1','p2']");

        // when, then: the first parent alone, even twice, is not enough
        run("p1", TaskState.TASK_FINISHED);
        run("p1", TaskState.TASK_FINISHED);
        host.offer();
        assertThat(host.live("child")).isEmpty();
        run("p2", TaskState.TASK_FINISHED);
        end(onlyTask("child"), TaskState.TASK_FINISHED);

        // the next round counts anew
        run("p2", TaskState.TASK_FINISHED);
        host.offer();
        assertThat(host.live("child")).isEmpty();

        // the newest run of a parent counts, also over a loss of the leader
        run("p2", TaskState.TASK_FAILED);
        run("p1", TaskState.TASK_FINISHED);
        host.restart();
        host.offer();
        assertThat(host.live("child")).isEmpty();
        run("p2", TaskState.TASK_FINISHED);
        assertThat(onlyTask("child").live()).isTrue();
    }

    @Test
    void shouldRunAfterAParentThatMayFail() {
        create("p", "'schedule':'R/2030-01-01T00:00:00Z/P1D','retries':0,'softError':true");
        depend("child", "'parents':['p']");
        run("p", TaskState.TASK_FAILED);
        assertThat(onlyTask("child").live()).isTrue();
    }

    @Test
    void shouldRefuseCyclesAndMissingParents() {
        create("a", EVERY_MINUTE);
        depend("b", "'parents':['a']");
        depend("c", "'parents':['b']");

        assertThat(refusal("dependency", "'name':'x','parents':['x']")).contains("'x' would create a dependency cycle");
        assertThat(refusal("dependency", "'name':'b','parents':['c']")).contains("'b' would create a dependency cycle");
        assertThat(refusal("dependency", "'name':'a','parents':['a','c']"))
                .contains("'a' would create a dependency cycle");
        assertThat(refusal("dependency", "'name':'x','parents':['gone']"))
                .isEqualTo("Parent 'gone' of job 'x' does not exist. Create it first.");
        assertThat(job("b").get("parents").toString()).isEqualTo("[\"a\"]");
    }

    @Test
    void shouldLetAChildTakeTheScheduleOfItsDeletedParent() {
        // given
        create("p", EVERY_MINUTE);
        create("q", EVERY_MINUTE);
        depend("alone", "'parents':['p'],'environmentVariables':[{'name':'A','value':'1'}]");
        depend("other", "'parents':['p','q']");
        depend("below", "'parents':['alone']");

        // when
        assertThat(status("DELETE", "job/p")).isEqualTo(204);

        // then
        assertThat(job("other").get("parents").toString()).isEqualTo("[\"q\"]");
        assertThat(job("alone").get("schedule").asText()).isEqualTo("R/2026-01-01T00:01:00.000Z/PT1M");
        host.advance(MINUTE);
        assertThat(onlyTask("alone").info().command().environment()).containsEntry("A", "1");

        // when a parent in the middle goes
        assertThat(status("DELETE", "job/q")).isEqualTo(204);
        assertThat(status("DELETE", "job/alone")).isEqualTo(204);
        assertThat(job("below").get("schedule").asText()).endsWith("/PT1M");
    }

    @Test
    void shouldKillWhatRunsAndCancelWhatWaits() {
        // given
        create("a", EVERY_MINUTE + ",'concurrent':true");
        host.advance(MINUTE);
        var running = onlyTask("a");
        host.advance(MINUTE);

        // when
        assertThat(status("DELETE", "task/kill/a")).isEqualTo(204);
        host.settle(3);

        // then
        assertThat(running.state()).isEqualTo(TaskState.TASK_KILLED);
        assertThat(history("a").get(0).get("outcome").asText()).isEqualTo("KILLED");
        assertThat(history("a").get(1).get("missed").asText()).isEqualTo("CANCELLED");
        assertThat(host.live("a")).as("it is not tried again").isEmpty();
    }

    @Test
    void shouldEndWhatADeletedJobRuns() {
        create("a", EVERY_MINUTE);
        host.advance(MINUTE);
        var running = onlyTask("a");
        assertThat(status("DELETE", "job/a")).isEqualTo(204);
        host.restart();
        host.settle(120);
        assertThat(running.state()).isEqualTo(TaskState.TASK_KILLED);
        assertThat(host.tasks()).hasSize(1);
        assertThat(host.committed()).isEmpty();
    }

    @Test
    void shouldWaitTenMinutesForAnAgentAndThenCallTheRunLost() {
        // given
        host.addAgent("a2", 10);
        create("a", EVERY_MINUTE);
        host.advance(MINUTE);
        var first = onlyTask("a");
        var away = first.info().agentId();

        // when
        host.agentDown(away);
        host.settle(9 * 60);
        assertThat(host.live("a")).hasSize(1);
        host.settle(3 * 60);

        // then the next slots run elsewhere
        assertThat(history("a", "outcome")).containsExactly("LOST");
        assertThat(host.live("a")).hasSize(2).anyMatch(t -> !t.info().agentId().equals(away));

        // and what comes back is ended
        host.agentUp(away);
        assertThat(first.killWanted()).isTrue();
    }

    @Test
    void shouldNotTakeSilenceForLoss() {
        // given
        create("a", EVERY_MINUTE);
        host.advance(MINUTE);
        var task = onlyTask("a");

        // when a new leader has not heard of the agent yet
        host.restartQuietly();
        host.advance(Duration.ofMinutes(20));

        // then the run counts as running, and is found again
        assertThat(history("a", "outcome")).isEmpty();
        host.recovered(agent);
        host.recoveredAll();
        end(task, TaskState.TASK_FINISHED);
        assertThat(history("a").get(0).get("outcome").asText()).isEqualTo("SUCCEEDED");
    }

    @Test
    void shouldLaunchAgainWhatProvablyNeverWas() {
        // given
        create("a", EVERY_MINUTE + ",'retries':0");
        host.advance(MINUTE);

        // when its offer is rescinded in the moment of its launch
        host.voidNextOffers();
        host.offer();

        // then it is the same attempt, under another task id
        host.settle(2);
        assertThat(onlyTask("a").info().command().environment())
                .containsEntry("CHRONOS_JOB_RUN_ATTEMPT", "0")
                .containsEntry("CHRONOS_JOB_RUN_TIME", millis("2026-01-01T00:01:00Z"));
    }

    @Test
    void shouldTryARunAgainAtOnceThatADrainEnded() {
        // given
        create("a", "'schedule':'R1/2026-01-01T00:01:00Z/PT1H','retries':1");
        host.advance(MINUTE);
        onlyTask("a");
        var other = host.addAgent("other", 4);

        // when
        host.drainAgent(agent);

        // then
        var again = onlyTask("a");
        assertThat(again.info().agentId()).isEqualTo(other);
        assertThat(again.info().command().environment())
                .containsEntry("CHRONOS_JOB_RUN_ATTEMPT", "1")
                .containsEntry("CHRONOS_JOB_RUN_TIME", millis("2026-01-01T00:01:00Z"));
        end(again, TaskState.TASK_FINISHED);
        assertThat(history("a", "outcome")).containsExactly("SUCCEEDED", "LOST");
    }

    @Test
    void shouldNotRunAgainWhatADrainEndedAndHasNoRetries() {
        // given
        create("a", "'schedule':'R1/2026-01-01T00:01:00Z/PT1H','retries':0");
        host.advance(MINUTE);
        onlyTask("a");
        host.addAgent("other", 4);

        // when
        host.drainAgent(agent);
        host.advance(MINUTE);

        // then
        assertThat(host.tasks()).hasSize(1);
        assertThat(history("a", "outcome")).containsExactly("LOST");
    }

    @Test
    void shouldCallARunLostWhoseAgentForgotItAndTryAgain() {
        create("a", "'schedule':'R1/2026-01-01T00:01:00Z/PT1H','retries':1");
        host.advance(MINUTE);
        onlyTask("a");
        host.agentReset(agent);
        assertThat(history("a", "outcome")).containsExactly("LOST");
        host.advance(MINUTE);
        assertThat(onlyTask("a").info().command().environment()).containsEntry("CHRONOS_JOB_RUN_ATTEMPT", "1");
    }

    @Test
    void shouldKeepAJobWhoseSlotsAreOverDisabled() {
        create("a", "'schedule':'R2/2026-01-01T00:01:00Z/PT1M'");
        host.advance(MINUTE);
        end(onlyTask("a"), TaskState.TASK_FINISHED);
        host.advance(MINUTE);
        end(onlyTask("a"), TaskState.TASK_FINISHED);
        host.settle(120);
        assertThat(job("a").get("successCount").asInt()).isEqualTo(2);
        assertThat(job("a").get("disabled").asBoolean()).isTrue();
        assertThat(job("a").get("schedule").asText()).startsWith("R0/");
    }

    @Test
    void shouldLaunchThoseOfHighPriorityFirst() {
        // given more runs than fit
        host.agentDown(agent);
        host.addAgent("small", 0.1);
        create("a", EVERY_MINUTE);
        create("b", EVERY_MINUTE + ",'highPriority':true");
        create("c", EVERY_MINUTE);

        // when
        host.advance(MINUTE);
        host.offer();

        // then
        assertThat(host.live("b")).hasSize(1);
        assertThat(host.tasks()).hasSize(1);
        assertThat(job("a?embed=moorage.explain")
                        .get("moorage.explain")
                        .get("sentences")
                        .toString())
                .contains("is waiting for a matching offer");
    }

    @Test
    void shouldChangeNoSlotWhenAClientWritesBackWhatItRead() {
        // given the last day of a month, after one slot
        create("a", "'schedule':'R5/2026-01-31T10:00:00Z/P1M'");
        host.advance(Duration.ofDays(31));
        end(onlyTask("a"), TaskState.TASK_FINISHED);
        var shown = (ObjectNode) job("a");
        assertThat(shown.get("schedule").asText()).isEqualTo("R4/2026-02-28T10:00:00.000Z/P1M");

        // when
        shown.put("description", "changed");
        assertThat(host.requestExactly("POST", "/v1/scheduler/iso8601", shown.toString())
                        .status())
                .isEqualTo(204);

        // then
        assertThat(job("a").get("successCount").asInt()).isEqualTo(1);
        assertThat(job("a").get("schedule").asText()).isEqualTo("R4/2026-02-28T10:00:00.000Z/P1M");
        assertThat(job("a?embed=moorage.explain")
                        .get("moorage.explain")
                        .get("nextSlots")
                        .toString())
                .contains("2026-02-28", "2026-03-31", "2026-04-30", "2026-05-31");

        // and a plain definition begins its counters anew
        create("a", "'schedule':'R5/2026-01-31T10:00:00Z/P1M'");
        assertThat(job("a").get("successCount").asInt()).isZero();
    }

    @Test
    void shouldDecideNoSlotTwiceWhenTheScheduleChanges() {
        create("a", EVERY_MINUTE + ",'epsilon':'PT1H'");
        host.advance(MINUTE);
        end(onlyTask("a"), TaskState.TASK_FINISHED);
        create("a", "'schedule':'R/2026-01-01T00:00:00Z/PT30S','epsilon':'PT1H'");
        host.offer();
        assertThat(host.live("a")).isEmpty();
        host.advance(Duration.ofSeconds(30));
        assertThat(onlyTask("a").info().command().environment())
                .containsEntry("CHRONOS_JOB_RUN_TIME", millis("2026-01-01T00:01:30Z"));
    }

    @Test
    void shouldStoreJobsWithoutAFutureSlotAndNotRunThem() {
        for (var schedule : List.of("0 0 31 2 *", "R3/2008-03-01T13:00:00Z/P1D", "R0//P1D")) {
            create("a", "'schedule':'%s'".formatted(schedule));
            host.advance(MINUTE);
            host.offer();
            assertThat(host.live("a")).isEmpty();
        }
    }

    @Test
    void shouldRunAJobAgainThatBeginsWhenItIsPosted() {
        // given
        create("a", "'schedule':'R1//PT24H'");
        end(onlyTask("a"), TaskState.TASK_FINISHED);
        assertThat(explained("a").get("finished").asBoolean()).isTrue();
        assertThat(explained("a").get("sentences").toString()).contains("The schedule has ended");

        // when
        host.advance(Duration.ofSeconds(2));
        create("a", "'schedule':'R1//PT24H'");

        // then
        end(onlyTask("a"), TaskState.TASK_FINISHED);
        assertThat(history("a", "outcome")).containsExactly("SUCCEEDED", "SUCCEEDED");
        assertThat(history("a", "missed")).isEmpty();
    }

    @Test
    void shouldRunNowWhatDoesNotRunByItself() {
        create("over", "'schedule':'R1//PT24H'");
        end(onlyTask("over"), TaskState.TASK_FINISHED);
        create("suspended", EVERY_MINUTE + ",'disabled':true");

        assertThat(status("PUT", "job/over")).isEqualTo(204);
        assertThat(status("PUT", "job/suspended")).isEqualTo(204);

        end(onlyTask("over"), TaskState.TASK_FINISHED);
        end(onlyTask("suspended"), TaskState.TASK_FINISHED);
        assertThat(history("suspended", "outcome")).containsExactly("SUCCEEDED");
    }

    @Test
    void shouldTryAgainAtOnceWhenSomebodyAsksForIt() {
        create("a", "'schedule':'R1//PT24H','retries':2");
        end(onlyTask("a"), TaskState.TASK_FAILED);
        host.offer();
        assertThat(host.live("a")).isEmpty();

        assertThat(status("PUT", "job/a")).isEqualTo(204);

        assertThat(onlyTask("a").info().command().environment()).containsEntry("CHRONOS_JOB_RUN_ATTEMPT", "1");
    }

    @Test
    void shouldSayWhyAJobDoesNotRunNow() {
        create("a", "'schedule':'R1//PT24H'");
        onlyTask("a");
        assertThat(host.request("PUT", "/v1/scheduler/job/a", "").status()).isEqualTo(400);
        assertThat(history("a")).isEmpty();
    }

    @Test
    void shouldRunNowWithArguments() {
        create("a", EVERY_MINUTE);
        assertThat(status("PUT", "job/a?arguments=--all")).isEqualTo(204);
        assertThat(onlyTask("a").info().command().value()).isEqualTo("run a --all");
        assertThat(status("PUT", "job/nobody")).isEqualTo(400);
    }

    @Test
    void shouldDecideManySlotsOfOneMomentInOneTurnAndFewRecords() {
        // given
        for (int i = 0; i < 5_000; i++) {
            create("j" + i, EVERY_MINUTE + ",'cpus':0.0001,'mem':0.001,'disk':0.001");
        }
        host.takeCalls();

        // when
        host.advance(MINUTE);
        var decided = keys(host.takeCalls(), Put.class);
        host.offer();
        host.restart();
        for (int i = 0; i < 5; i++) {
            host.offer();
        }

        // then
        assertThat(decided).hasSize(25).allMatch(key -> key.startsWith("wave:"));
        assertThat(host.tasks()).hasSize(5_000);
        assertThat(host.committed().keySet()).noneMatch(key -> key.startsWith("wave:"));
    }

    @Test
    void shouldPostponeUpdatesForAtMostTwoSecondsWhileABurstLaunches() {
        // given
        for (int i = 0; i <= 2_000; i++) {
            create("j" + i, EVERY_MINUTE + ",'cpus':0.0001,'mem':0.001,'disk':0.001");
        }
        host.advance(MINUTE);
        host.offer();
        var tasks = host.live().subList(0, 600);

        // when
        tasks.forEach(task -> host.update(task.info().taskId(), TaskState.TASK_RUNNING));
        assertThat(host.unacknowledgedCount()).isEqualTo(600);
        end(tasks.getFirst(), TaskState.TASK_FINISHED);
        host.advance(Duration.ofSeconds(2));

        // then
        assertThat(host.unacknowledgedCount()).isZero();
        assertThat(history(tasks.getFirst().info().name(), "startedAt")).hasSize(1);
    }

    @Test
    void shouldLaunchInSmallerRoundsAfterOffersWereTakenBack() {
        for (int i = 0; i < 300; i++) {
            create("j" + i, EVERY_MINUTE + ",'cpus':0.0001,'mem':0.001,'disk':0.001");
        }
        host.advance(MINUTE);
        host.voidNextOffers();
        host.offer();
        host.advance(Duration.ofSeconds(10));

        host.offer();

        assertThat(host.live()).hasSize(100);
    }

    @Test
    void shouldKeepBatchesSmallWhenManyJobsAreOverWithTheSameSlot() {
        // given
        var long150 = "j".repeat(150);
        for (int i = 0; i < 3_000; i++) {
            create(long150 + i, "'schedule':'R1/2026-01-01T00:00:30Z/PT1M','cpus':0.0001,'mem':0.001,'disk':0.001");
        }

        // when: the host refuses batches that are too large
        host.advance(MINUTE);
        for (int i = 0; i < 5; i++) {
            host.offer();
        }

        // then
        assertThat(host.tasks()).hasSize(3_000);
        assertThat(job(long150 + 7).get("disabled").asBoolean()).isTrue();
    }

    @Test
    void shouldLeaveAloneWhatItCannotReadAndStopAtWhatIsNewer() {
        // given
        create("a", EVERY_MINUTE);
        create("b", EVERY_MINUTE);
        depend("below", "'parents':['a']");
        host.committed().put("job:a", Blob.utf8("{\"v\":1}"));

        // when
        host.restart();
        host.advance(MINUTE);

        // then
        assertThat(onlyTask("b").live()).isTrue();
        assertThat(host.live("a")).isEmpty();
        assertThat(refusal("iso8601", "'name':'a'")).contains("cannot be read");
        assertThat(status("DELETE", "job/a")).isEqualTo(204);
        create("a", EVERY_MINUTE);

        // and what a newer version wrote is not for us
        host.committed().put("job:a", Blob.utf8("{\"v\":4}"));
        assertThatThrownBy(host::restart).hasMessageContaining("has version 4");
    }

    @Test
    void shouldPutOneEntryOfAHistoryAtATimeAndKeepTheLastFifty() {
        // given
        create("a", "'schedule':'R/2027-01-01T00:00:00Z/P1Y'");
        for (int i = 0; i < 59; i++) {
            run("a", TaskState.TASK_FINISHED);
        }
        host.takeCalls();

        // when
        run("a", TaskState.TASK_FAILED);

        // then
        assertThat(keys(host.takeCalls(), Put.class).stream().filter(key -> key.startsWith("history:")))
                .hasSize(1);
        var told = history("a");
        assertThat(told).hasSize(50);
        assertThat(told.get(0).get("outcome").asText()).isEqualTo("FAILED");
        host.restart();
        assertThat(history("a")).isEqualTo(told);

        // and nothing of it stays
        assertThat(status("DELETE", "job/a")).isEqualTo(204);
        assertThat(host.committed()).isEmpty();
    }

    @Test
    void shouldReadAHistoryThatIsStillOneRecord() {
        // given
        create("a", "'schedule':'R/2027-01-01T00:00:00Z/P1Y'");
        host.committed().put("history:a", Blob.utf8("""
                                {"v":1,"entries":[{"missed":"LATE","first":2000,"last":3000,"count":2},
                                {"missed":"DISABLED","first":0,"last":1000,"count":7}]}"""));
        host.restart();
        assertThat(history("a", "missed")).containsExactly("LATE", "DISABLED");

        // when
        run("a", TaskState.TASK_FINISHED);
        host.restart();

        // then
        assertThat(history("a", "missed")).containsExactly("LATE", "DISABLED");
        assertThat(history("a").get(0).get("outcome").asText()).isEqualTo("SUCCEEDED");
        assertThat(host.committed()).doesNotContainKey("history:a");
        assertThat(status("DELETE", "job/a")).isEqualTo(204);
        assertThat(host.committed()).isEmpty();
    }

    private static List<String> keys(List<SchedulerCall> calls, Class<? extends SchedulerCall> type) {
        return calls.stream()
                .filter(type::isInstance)
                .map(call -> call instanceof Put put ? put.key() : ((Delete) call).key())
                .toList();
    }
}
