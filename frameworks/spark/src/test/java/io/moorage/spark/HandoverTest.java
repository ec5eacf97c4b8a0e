package io.moorage.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.apache.mesos.Protos.DurationInfo;
import org.apache.mesos.Protos.InverseOffer;
import org.apache.mesos.Protos.MasterInfo;
import org.apache.mesos.Protos.SlaveID;
import org.apache.mesos.Protos.TaskState;
import org.apache.mesos.Protos.Unavailability;
import org.junit.jupiter.api.Test;

/** Demand and release requests, through the scheduler. */
class HandoverTest extends SchedulerFixture {
    @Test
    void shouldReportEachChangeOfMissingExecutorsAndRepeatItToANewMaster() {
        scheduler.resize(driver, 2);
        scheduler.resize(driver, 2);
        launchOn("a");
        scheduler.reregistered(driver, MasterInfo.getDefaultInstance());
        scheduler.resize(driver, 5_000);
        scheduler.resize(driver, 0);

        assertThat(requests).containsExactly(1, 2, 1, 1, ExecutorScheduler.REQUESTS_MAX, 0);
    }

    @Test
    void shouldStopIdleExecutorsAndAskForThemOnlyWhileTasksWait() {
        start(3);

        ask("a", 3, true);
        expect("stop 0", "stop 1", "stop 2");
        List.of(0, 1, 2).forEach(executor -> report(executor, TaskState.TASK_KILLED));
        assertThat(requests).isEmpty();
        assertThat(scheduler.sizeBeforeReleases()).isEqualTo(3);

        startJob(2);
        activity.stageEnded(0);
        activity.jobEnded(0);
        scheduler.updateDemand(driver);
        assertThat(requests).containsExactly(2);
        pass(Activity.IDLE_AFTER);
        assertThat(requests).containsExactly(2, 0);

        startJob(100);
        assertThat(requests).containsExactly(2, 0, 3);
    }

    @Test
    void shouldStopOnlyExecutorsWithoutRecentTasksOrDataOnAnIdleRequest() {
        start(4);
        startJob(2);
        activity.taskStarted("0", 0);
        activity.taskStarted("1", 1);
        activity.taskEnded("1", 1, 0, -1);
        withData.add("2");

        ask("other", 4, true);
        expect();
        ask("a", 4, true);
        expect("stop 3");
    }

    @Test
    void shouldKeepAnIdleExecutorForWhichTasksWait() {
        start(2);
        startJob(2);

        ask("a", 1, true);

        expect();
    }

    @Test
    void shouldReleaseTheCheapestExecutorsFirstAndKeepOneForRunningJobs() {
        start(4);
        scheduler.resize(driver, 5);
        launchOn("a");
        startJob(100);
        activity.taskStarted("0", 0);
        activity.taskStarted("1", 1);
        withData.add("2");

        ask("a", 4, false);
        assertThat(effects)
                .containsSubsequence("acceptInverseOffer", "killTask", "stop 3", "decommission 2", "decommission 0");
        effects.clear();
        ask("a", 1, false);
        expect("declineInverseOffer");
    }

    @Test
    void shouldAskForABusyExecutorAgainOnlyOnceItHasLeft() {
        startBusy(2);

        ask("a", 1, false);
        expect("acceptInverseOffer", "decommission 0");
        assertThat(requests).isEmpty();
        report(0, TaskState.TASK_FINISHED);

        assertThat(requests).containsExactly(1);
        expect("reviveOffers", "exited 0");
    }

    @Test
    void shouldAnswerARepeatedRequestWithTheExecutorThatIsStillRetiring() {
        startBusy(3);
        ask("a", 1, false);
        effects.clear();

        pass(Duration.ofMinutes(10));
        ask("a", 1, false);
        expect("acceptInverseOffer");
        scheduler.reregistered(driver, MasterInfo.getDefaultInstance());
        ask("a", 1, false);
        expect("reconcileTasks", "acceptInverseOffer");

        ask("a", 1, false);
        expect("acceptInverseOffer", "decommission 1");
    }

    @Test
    void shouldKeepTheLastExecutorForCachedBlocks() {
        start(2);
        withData.addAll(List.of("0", "1"));

        ask("a", 2, false);

        expect("declineInverseOffer", "decommission 0");
    }

    @Test
    void shouldLabelTheMinimumAsNotElasticAndNeverReleaseIt() {
        register(false, 2);
        start(3);

        ask("a", 3, true);
        ask("a", 1, false);

        assertThat(launched)
                .extracting(task -> task.getLabels().getLabelsCount())
                .containsExactly(1, 1, 0);
        expect("stop 2", "declineInverseOffer");
    }

    @Test
    void shouldAskForReleasedExecutorsWhenSparkRaisesTheTarget() {
        start(2);
        ask("a", 1, true);
        report(0, TaskState.TASK_KILLED);

        scheduler.resize(driver, 3);

        assertThat(requests).containsExactly(2);
    }

    @Test
    void shouldIgnoreAnInverseOfferForMaintenance() {
        start(1);

        scheduler.inverseOffers(driver, List.of(InverseOffer.getDefaultInstance()));

        expect();
    }

    @Test
    void shouldReplaceAnEvacuatingExecutorAtOnceAndOnlyOnce() {
        start(1);
        effects.clear();

        report(0, TaskState.TASK_KILLING);
        scheduler.connected("0");
        scheduler.reconcileUnsettled(driver);
        expect("reviveOffers", "evacuate 0");
        assertThat(scheduler.stays("0")).isFalse();
        launchOn("b");
        report(0, TaskState.TASK_KILLED);

        expect("exited 0");
        assertThat(requests).containsExactly(1, 0);
    }

    private void start(int executors) {
        scheduler.resize(driver, executors);
        for (int i = 0; i < executors; i++) {
            launchOn("a");
            activity.executorAdded(Integer.toString(i));
            scheduler.connected(Integer.toString(i));
        }
        pass(Activity.IDLE_AFTER);
        requests.clear();
    }

    private void startBusy(int executors) {
        start(executors);
        startJob(100);
        for (int i = 0; i < executors; i++) {
            activity.taskStarted(Integer.toString(i), i);
        }
    }

    private void startJob(int tasks) {
        activity.jobStarted(0);
        activity.stageStarted(0, tasks);
        scheduler.updateDemand(driver);
    }

    private void pass(Duration time) {
        now = now.plus(time);
        scheduler.updateDemand(driver);
    }

    private void ask(String agent, int executors, boolean idleOnly) {
        var window = Unavailability.newBuilder();
        if (idleOnly) {
            window.setDuration(DurationInfo.newBuilder().setNanoseconds(0));
        }
        var request = InverseOffer.newBuilder()
                .setSlaveId(SlaveID.newBuilder().setValue(agent))
                .setUnavailability(window.buildPartial())
                .addResources(cpus(executors));
        scheduler.inverseOffers(driver, List.of(request.buildPartial()));
    }
}
