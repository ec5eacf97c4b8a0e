package io.moorage.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.mesos.Protos.FrameworkID;
import org.apache.mesos.Protos.MasterInfo;
import org.apache.mesos.Protos.Offer;
import org.apache.mesos.Protos.Resource;
import org.apache.mesos.Protos.SlaveID;
import org.apache.mesos.Protos.Status;
import org.apache.mesos.Protos.TaskInfo;
import org.apache.mesos.Protos.TaskState;
import org.apache.mesos.Protos.TaskStatus;
import org.apache.mesos.Protos.Value;
import org.apache.mesos.SchedulerDriver;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExecutorSchedulerTest {
    private final List<String> effects = new ArrayList<>();
    private final List<TaskInfo> launched = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private ExecutorScheduler scheduler;
    private final SchedulerDriver driver = (SchedulerDriver) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {SchedulerDriver.class}, (proxy, method, arguments) -> {
                effects.add(method.getName());
                if (method.getName().equals("launchTasks")) {
                    ((List<?>) arguments[1]).forEach(task -> launched.add((TaskInfo) task));
                }
                return Status.DRIVER_RUNNING;
            });

    @BeforeEach
    void register() {
        register(false);
    }

    private void register(boolean revocable) {
        scheduler = new ExecutorScheduler(
                new ExecutorPool(Optional.empty(), revocable, () -> now), Map.of("cpus", 1L), new FakeApplication());
        scheduler.resize(driver, 1);
        scheduler.registered(driver, FrameworkID.newBuilder().setValue("f").build(), MasterInfo.getDefaultInstance());
    }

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
        register(true);
        for (var state : List.of(TaskState.TASK_KILLED, TaskState.TASK_LOST, TaskState.TASK_FAILED)) {
            scheduler.resourceOffers(driver, List.of(offer("a", cpus(1), revocableCpus(1))));
            scheduler.statusUpdate(
                    driver,
                    TaskStatus.newBuilder()
                            .setTaskId(launched.get(launched.size() - 1).getTaskId())
                            .setState(state)
                            .setReason(TaskStatus.Reason.REASON_CONTAINER_PREEMPTED)
                            .build());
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

    private void launchOn(String agent) {
        scheduler.resourceOffers(driver, List.of(offer(agent, cpus(1))));
        effects.clear();
    }

    private void report(int executor, TaskState state) {
        scheduler.statusUpdate(
                driver,
                TaskStatus.newBuilder()
                        .setTaskId(launched.get(executor).getTaskId())
                        .setState(state)
                        .build());
    }

    private void expect(String... expected) {
        assertThat(effects).containsExactly(expected);
        effects.clear();
    }

    private static Offer offer(String agent, Resource... resources) {
        return Offer.newBuilder()
                .setSlaveId(SlaveID.newBuilder().setValue(agent))
                .setHostname(agent)
                .addAllResources(List.of(resources))
                .buildPartial();
    }

    private static Resource revocableCpus(double amount) {
        return cpus(amount).toBuilder()
                .setRevocable(Resource.RevocableInfo.getDefaultInstance())
                .build();
    }

    private static Resource cpus(double amount) {
        return Resource.newBuilder()
                .setName("cpus")
                .setType(Value.Type.SCALAR)
                .setScalar(Value.Scalar.newBuilder().setValue(amount))
                .build();
    }

    private final class FakeApplication implements Application {
        @Override
        public void registered(String frameworkId) {}

        @Override
        public boolean excludes(String hostname) {
            return hostname.equals("excluded");
        }

        @Override
        public TaskInfo.Builder task(String executorId, Offer offer) {
            return TaskInfo.newBuilder().setName(executorId);
        }

        @Override
        public void executorExited(String executorId, boolean failed, String reason) {
            effects.add("exited " + executorId);
        }

        @Override
        public void fail(String message) {
            effects.add("fail");
        }
    }
}
