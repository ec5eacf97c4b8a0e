package io.moorage.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.mesos.MesosSchedulerDriver;
import org.apache.mesos.Protos.Status;
import org.apache.mesos.Protos.TaskStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Callbacks and acknowledgements. */
class CallbacksTest extends DriverFixture {
    @Test
    void shouldDeliverEventsInOrderOnOneThreadAndSkipUnusableOnes() throws Exception {
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        duringCallback = () -> threads.add(Thread.currentThread());
        register();

        master.offer();
        master.send("type: HEARTBEAT");
        master.send("type: OFFERS offers {}");
        master.send("type: UPDATE");
        master.send("type: RESCIND rescind {offer_id {value: 'o'}}");
        master.update("");
        master.send("type: MESSAGE message {agent_id {value: 'a'} executor_id {value: 'e'} data: 'hi'}");
        master.send("type: FAILURE failure {agent_id {value: 'a'} executor_id {value: 'e'} status: -1}");
        master.send("type: FAILURE failure {agent_id {value: 'a'}}");
        master.send("type: ERROR error {message: 'Framework failed over'}");
        master.disconnect();

        assertThat(driver.join()).isEqualTo(Status.DRIVER_ABORTED);
        assertThat(callbacks)
                .containsExactly(
                        "resourceOffers[[id { value: o } framework_id { value: f } slave_id { value: a } hostname: h]]",
                        "offerRescinded[value: o]",
                        "statusUpdate[task_id { value: t } state: TASK_RUNNING]",
                        "frameworkMessage[value: e, value: a, hi]",
                        "executorLost[value: e, value: a, -1]",
                        "slaveLost[value: a]",
                        "error[Framework failed over]");
        assertThat(threads).hasSize(1);
    }

    @Test
    void shouldAcknowledgeUpdatesWithAUuidAfterTheCallback() throws Exception {
        register();
        duringCallback = driver::reviveOffers;

        master.update("agent_id {value: 'a'}");
        master.update(ACKNOWLEDGEABLE);

        master.expect("type: REVIVE revive {}");
        master.expect("type: REVIVE revive {}");
        master.expect(ACKNOWLEDGEMENT);
        assertThatThrownBy(() -> driver.acknowledgeStatusUpdate(TaskStatus.getDefaultInstance()))
                .hasMessageContaining("Implicit acknowledgements are enabled");
    }

    @Test
    void shouldLeaveExplicitAcknowledgementsToTheScheduler() throws Exception {
        driver = new MesosSchedulerDriver(scheduler, FRAMEWORK, master.address(), false);
        register();
        master.update(ACKNOWLEDGEABLE);
        master.offer();
        assertThat(callbacks.take()).contains("uuid: id");
        assertThat(callbacks.take()).startsWith("resourceOffers");
        expectNoCall();

        driver.acknowledgeStatusUpdate(
                FakeMaster.parse(TaskStatus.newBuilder(), "task_id {value: 't'} state: TASK_RUNNING uuid: 'id'")
                        .setSlaveId(AGENT)
                        .build());

        master.expect(ACKNOWLEDGEMENT);
    }

    @Test
    void shouldAbortWithoutAcknowledgingIfTheCallbackThrows() throws Exception {
        register();
        duringCallback = () -> {
            throw new IllegalStateException("Expected by the test.");
        };

        master.update(ACKNOWLEDGEABLE);

        assertThat(driver.join()).isEqualTo(Status.DRIVER_ABORTED);
        driver.stop();
        master.expect("type: SUPPRESS suppress {}");
        master.expect("type: TEARDOWN");
    }

    @ParameterizedTest
    @CsvSource({"MULTI_ROLE, TASK_LOST", "PARTITION_AWARE, TASK_DROPPED"})
    void shouldReportTasksLaunchedWhileDisconnected(String capability, String state) throws Exception {
        var framework = FakeMaster.parse(FRAMEWORK.toBuilder(), "capabilities {type: " + capability + "}");
        driver = new MesosSchedulerDriver(scheduler, framework.build(), master.address());
        driver.start();

        driver.launchTasks(List.of(OFFER), List.of(TASK));

        assertThat(callbacks.take()).contains(state, "SOURCE_MASTER", "REASON_MASTER_DISCONNECTED");
    }
}
