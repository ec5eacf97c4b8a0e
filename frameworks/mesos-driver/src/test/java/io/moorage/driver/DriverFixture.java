package io.moorage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.apache.mesos.MesosSchedulerDriver;
import org.apache.mesos.Protos.FrameworkInfo;
import org.apache.mesos.Protos.OfferID;
import org.apache.mesos.Protos.SlaveID;
import org.apache.mesos.Protos.Status;
import org.apache.mesos.Protos.TaskID;
import org.apache.mesos.Protos.TaskInfo;
import org.apache.mesos.Scheduler;
import org.apache.mesos.SchedulerDriver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** A driver between a fake master and a scheduler that records its callbacks. */
@Timeout(60)
abstract class DriverFixture {
    static final FrameworkInfo FRAMEWORK = FrameworkInfo.newBuilder()
            .setUser("u")
            .setName("n")
            .setHostname("h")
            .addRoles("x")
            .addRoles("y")
            .build();
    static final OfferID OFFER = OfferID.newBuilder().setValue("o").build();
    static final SlaveID AGENT = SlaveID.newBuilder().setValue("a").build();
    static final TaskInfo TASK = TaskInfo.newBuilder()
            .setName("n")
            .setTaskId(TaskID.newBuilder().setValue("t"))
            .setSlaveId(AGENT)
            .build();
    static final String ACKNOWLEDGEABLE = "agent_id {value: 'a'} uuid: 'id'";
    static final String ACKNOWLEDGEMENT =
            "type: ACKNOWLEDGE acknowledge {task_id {value: 't'} " + ACKNOWLEDGEABLE + "}";

    final BlockingQueue<String> callbacks = new LinkedBlockingQueue<>();
    volatile Runnable duringCallback = () -> {};
    final Scheduler scheduler = (Scheduler) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Scheduler.class}, (proxy, method, arguments) -> {
                duringCallback.run();
                callbacks.add(
                        method.getName() + describe(Stream.of(arguments).skip(1).toList()));
                return null;
            });
    FakeMaster master;
    SchedulerDriver driver;

    @BeforeEach
    void create() throws IOException {
        master = new FakeMaster();
        driver = new MesosSchedulerDriver(scheduler, FRAMEWORK, master.address());
    }

    @AfterEach
    void close() {
        driver.stop(true);
        master.close();
    }

    void register() throws Exception {
        assertThat(driver.start()).isEqualTo(Status.DRIVER_RUNNING);
        master.acceptSubscription();
        assertThat(callbacks.take()).isEqualTo("registered[value: f, id: m ip: 1 port: 2]");
    }

    /** Calls are ordered, so a marker call arrives next only if nothing else was sent. */
    void expectNoCall() throws Exception {
        driver.reconcileTasks(List.of());
        master.expect("type: RECONCILE reconcile {}");
    }

    private static String describe(Object argument) {
        return switch (argument) {
            case Message message -> TextFormat.shortDebugString(message).replace("\"", "");
            case List<?> list ->
                list.stream().map(DriverFixture::describe).toList().toString();
            case byte[] data -> new String(data, UTF_8);
            default -> argument.toString();
        };
    }
}
