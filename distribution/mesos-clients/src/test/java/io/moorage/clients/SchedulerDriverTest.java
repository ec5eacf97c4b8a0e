package io.moorage.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.mesos.MesosSchedulerDriver;
import org.apache.mesos.Protos.CommandInfo;
import org.apache.mesos.Protos.ExecutorID;
import org.apache.mesos.Protos.ExecutorInfo;
import org.apache.mesos.Protos.FrameworkInfo;
import org.apache.mesos.Protos.MasterInfo;
import org.apache.mesos.Protos.Offer;
import org.apache.mesos.Protos.Status;
import org.apache.mesos.Protos.TaskID;
import org.apache.mesos.Protos.TaskInfo;
import org.apache.mesos.Protos.TaskState;
import org.apache.mesos.Protos.TaskStatus;
import org.apache.mesos.Scheduler;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A libmesos framework, compiled against Mesos 1.0, with the replacement driver and a real master. */
@Timeout(180)
@Tag("system")
class SchedulerDriverTest {
    private record Callback(String name, Object lastArgument) {}

    private static LocalCluster cluster;

    private final BlockingQueue<Callback> callbacks = new LinkedBlockingQueue<>();
    private final Scheduler scheduler = (Scheduler) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Scheduler.class},
            (proxy, method, arguments) ->
                    callbacks.add(new Callback(method.getName(), arguments[arguments.length - 1])));

    @BeforeAll
    static void start() throws IOException {
        cluster = new LocalCluster().start("--runtime", "process", "--resources", "cpus:2;mem:256;disk:1000");
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @Test
    void shouldKeepATaskAcrossASchedulerFailoverAndKillIt() throws Exception {
        // given
        var framework = FrameworkInfo.newBuilder().setUser("").setName("driver").setFailoverTimeout(60);
        var first = new MesosSchedulerDriver(scheduler, framework.build(), cluster.address());
        first.start();
        var declined = nextOffer();
        first.launchTasks(List.of(declined.getId()), List.of());
        first.reviveOffers();
        var offer = nextOffer();
        var task = sleeper(offer);
        first.launchTasks(List.of(offer.getId()), List.of(task));
        awaitState(TaskState.TASK_RUNNING);

        // when
        var second = new MesosSchedulerDriver(
                scheduler, framework.setId(offer.getFrameworkId()).build(), cluster.url());
        second.start();
        assertThat(first.join()).isEqualTo(Status.DRIVER_ABORTED);
        assertThat(((MasterInfo) next("registered")).getPort())
                .isEqualTo(URI.create(cluster.url()).getPort());
        second.reconcileTasks(List.of());
        awaitState(TaskState.TASK_RUNNING);
        second.killTask(task.getTaskId());

        // then
        awaitState(TaskState.TASK_KILLED);
        assertThat(second.stop()).isEqualTo(Status.DRIVER_STOPPED);
        var afterTeardown = new MesosSchedulerDriver(scheduler, framework.build(), cluster.url());
        assertThat(afterTeardown.run()).isEqualTo(Status.DRIVER_ABORTED);
        assertThat(next("error")).isEqualTo("Framework has been removed");
    }

    @Test
    void shouldRunATaskInAJavaExecutor() throws Exception {
        // given
        var driver = new MesosSchedulerDriver(
                scheduler,
                FrameworkInfo.newBuilder().setUser("").setName("echo").build(),
                cluster.address());
        driver.start();
        var offer = nextOffer();
        var command = "exec '%s/bin/java' -Xmx64m -cp '%s' %s"
                .formatted(
                        System.getProperty("java.home"),
                        System.getProperty("java.class.path"),
                        EchoExecutor.class.getName());
        var executor = ExecutorInfo.newBuilder()
                .setExecutorId(ExecutorID.newBuilder().setValue("echo"))
                .setCommand(CommandInfo.newBuilder().setValue(command));
        var task =
                sleeper(offer).toBuilder().clearCommand().setExecutor(executor).build();

        // when
        driver.launchTasks(List.of(offer.getId()), List.of(task));
        awaitState(TaskState.TASK_RUNNING);
        driver.sendFrameworkMessage(executor.getExecutorId(), offer.getSlaveId(), new byte[] {1, 2});
        var echo = (byte[]) next("frameworkMessage");
        driver.killTask(task.getTaskId());

        // then
        assertThat(echo).containsExactly(1, 2);
        var killed = (TaskStatus) next("statusUpdate");
        assertThat(killed.getState()).isEqualTo(TaskState.TASK_KILLED);
        assertThat(killed.getSource()).isEqualTo(TaskStatus.Source.SOURCE_EXECUTOR);
        assertThat(next("executorLost")).isEqualTo(7 << 8);
        driver.stop();
    }

    private static TaskInfo sleeper(Offer offer) {
        return TaskInfo.newBuilder()
                .setName("sleeper")
                .setTaskId(TaskID.newBuilder().setValue("sleeper"))
                .setSlaveId(offer.getSlaveId())
                .addAllResources(offer.getResourcesList())
                .setCommand(CommandInfo.newBuilder().setValue("exec sleep 600"))
                .build();
    }

    private Offer nextOffer() throws InterruptedException {
        return (Offer) ((List<?>) next("resourceOffers")).getFirst();
    }

    private void awaitState(TaskState state) throws InterruptedException {
        TaskState seen;
        do {
            seen = ((TaskStatus) next("statusUpdate")).getState();
            assertThat(seen).isIn(TaskState.TASK_STARTING, TaskState.TASK_RUNNING, state);
        } while (seen != state);
    }

    private Object next(String name) throws InterruptedException {
        var callback = callbacks.take();
        return callback.name().equals(name) ? callback.lastArgument() : next(name);
    }
}
