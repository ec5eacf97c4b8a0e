package io.moorage.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.mesos.Protos.Attribute;
import org.apache.mesos.Protos.MasterInfo;
import org.apache.mesos.Protos.Resource;
import org.apache.mesos.Protos.TaskInfo;
import org.apache.mesos.Protos.TaskState;
import org.apache.mesos.Protos.TaskStatus;
import org.apache.mesos.Protos.Value;
import org.junit.jupiter.api.Test;

class ExecutorSchedulerTest extends SchedulerFixture {
    @Test
    void shouldSpreadExecutorsOverUsableAgentsAndThenSuppress() {
        scheduler.resize(driver, 3);

        scheduler.resourceOffers(
                driver,
                List.of(
                        offer("small", cpus(0.9)),
                        offer("excluded", cpus(8)),
                        offer("a", cpus(8)),
                        offer("b", cpus(8))));

        assertThat(launched).extracting(task -> task.getSlaveId().getValue()).containsExactly("a", "a", "b");
        expect("suppressOffers", "declineOffer", "declineOffer", "launchTasks", "launchTasks");
    }

    @Test
    void shouldFillOwnedAgentsAndThenTheFullestRentedOne() {
        var mark = Attribute.newBuilder().setName("moorage.machine").setType(Value.Type.TEXT);
        scheduler.resize(driver, 4);

        scheduler.resourceOffers(
                driver,
                List.of(
                        offer("idle", cpus(8)).toBuilder().addAttributes(mark).buildPartial(),
                        offer("used", cpus(3)).toBuilder().addAttributes(mark).buildPartial(),
                        offer("owned", cpus(2))));

        assertThat(launched)
                .extracting(task -> task.getSlaveId().getValue())
                .containsExactly("used", "used", "owned", "owned");
    }

    @Test
    void shouldUseReservedResourcesFirstAndNoMoreThanOffered() {
        var reserved = cpus(0.3).toBuilder()
                .addReservations(Resource.ReservationInfo.newBuilder().setRole("r"))
                .build();
        scheduler.resize(driver, 3);

        scheduler.resourceOffers(driver, List.of(offer("a", cpus(1.7), reserved)));

        assertThat(launched)
                .extracting(TaskInfo::getResourcesList)
                .isEqualTo(List.of(List.of(reserved, cpus(0.7)), List.of(cpus(1))));
    }

    @Test
    void shouldReplaceALostExecutorOnceAndKillItIfItReturns() {
        launchOn("a");

        report(0, TaskState.TASK_RUNNING);
        report(0, TaskState.TASK_LOST);
        report(0, TaskState.TASK_LOST);
        report(0, TaskState.TASK_RUNNING);

        expect("reviveOffers", "exited 0", "killTask");
    }

    @Test
    void shouldRepeatAKillUntilItIsConfirmed() {
        launchOn("a");
        scheduler.resize(driver, 0);

        scheduler.kill(driver, "0");
        scheduler.connected("0");
        scheduler.reconcileUnsettled(driver);
        report(0, TaskState.TASK_KILLED);
        scheduler.reconcileUnsettled(driver);

        expect("killTask", "killTask", "exited 0");
    }

    @Test
    void shouldReconcileStartingExecutorsAndAllAfterAFailover() {
        launchOn("a");
        scheduler.reconcileUnsettled(driver);
        expect("reconcileTasks");

        scheduler.connected("0");
        scheduler.reconcileUnsettled(driver);
        expect();

        scheduler.reregistered(driver, MasterInfo.getDefaultInstance());
        expect("reconcileTasks");
    }

    @Test
    void shouldBackOffExponentiallyUpToALimit() {
        launchOn("a");
        for (int seconds : List.of(1, 2, 4, 8, 16, 32, 64, 64)) {
            int count = launched.size();
            scheduler.madeProgress();
            report(count - 1, TaskState.TASK_FAILED);
            assertThat(effects).doesNotContain("fail");

            now = now.plusSeconds(seconds - 1);
            launchOn("a");
            assertThat(launched).hasSize(count);
            now = now.plusSeconds(1);
            launchOn("a");
            assertThat(launched).hasSize(count + 1);
        }
    }

    @Test
    void shouldFailTheApplicationOnlyWhenNoExecutorIsLeft() {
        scheduler.resize(driver, 2);
        launchOn("healthy");
        scheduler.connected("0");
        for (int executor = 1; executor <= 5; executor++) {
            launchOn("broken" + executor);
            report(executor, TaskState.TASK_ERROR);
            assertThat(effects).doesNotContain("fail");
        }

        report(0, TaskState.TASK_FAILED);

        assertThat(effects).endsWith("exited 0", "fail");
    }

    @Test
    void shouldReplaceAnEvictedExecutorAtOnceAndUseRegularResourcesAfterThreeEvictions() {
        register(true, 0);
        for (var state : List.of(TaskState.TASK_KILLED, TaskState.TASK_LOST, TaskState.TASK_FAILED)) {
            scheduler.resourceOffers(driver, List.of(offer("a", cpus(1), revocableCpus(1))));
            evictAfter(5, state);
        }
        scheduler.resourceOffers(driver, List.of(offer("a", revocableCpus(1))));
        assertThat(launched).hasSize(3).allMatch(task -> task.getResourcesList().equals(List.of(revocableCpus(1))));

        // The one free CPU is in both amounts, so only one of the two new executors fits.
        scheduler.resize(driver, 3);
        scheduler.resourceOffers(driver, List.of(offer("a", cpus(1), revocableCpus(2))));

        assertThat(launched.subList(3, launched.size()))
                .extracting(TaskInfo::getResourcesList)
                .isEqualTo(List.of(List.of(cpus(1)), List.of(revocableCpus(1))));
        assertThat(effects).doesNotContain("fail");
    }

    @Test
    void shouldTakeIdleResourcesAgainAfterAWaitThatDoubles() {
        register(true, 0);
        offerIdle();
        for (int wait : List.of(0, 0, 10, 20, 40, 80, 160, 320, 320)) {
            evictAfter(5, TaskState.TASK_KILLED);
            int before = launched.size();

            now = now.plusSeconds(wait);
            if (wait > 0) {
                now = now.minusMillis(1);
                offerIdle();
                assertThat(launched).hasSize(before);
                now = now.plusMillis(1);
            }
            offerIdle();
            assertThat(launched).hasSize(before + 1);
        }

        evictAfter(5, TaskState.TASK_KILLED);
        now = now.plusSeconds(320);
        scheduler.resourceOffers(driver, List.of(offer("a", cpus(1), revocableCpus(1))));
        assertThat(launched.get(launched.size() - 1).getResourcesList()).containsExactly(cpus(1));
    }

    @Test
    void shouldNotCountAnEvictionSoonAfterTheLaunch() {
        register(true, 0);

        for (int eviction = 0; eviction < 5; eviction++) {
            offerIdle();
            evictAfter(4, TaskState.TASK_KILLED);
        }

        assertThat(launched).hasSize(5);
    }

    private void offerIdle() {
        scheduler.resourceOffers(driver, List.of(offer("a", revocableCpus(1))));
    }

    private void evictAfter(int seconds, TaskState state) {
        now = now.plusSeconds(seconds);
        scheduler.statusUpdate(
                driver,
                TaskStatus.newBuilder()
                        .setTaskId(launched.get(launched.size() - 1).getTaskId())
                        .setState(state)
                        .setReason(TaskStatus.Reason.REASON_CONTAINER_PREEMPTED)
                        .build());
    }
}
