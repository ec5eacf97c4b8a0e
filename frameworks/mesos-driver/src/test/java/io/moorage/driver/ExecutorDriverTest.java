package io.moorage.driver;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.mesos.Executor;
import org.apache.mesos.Protos.Status;
import org.apache.mesos.Protos.TaskID;
import org.apache.mesos.Protos.TaskState;
import org.apache.mesos.Protos.TaskStatus;
import org.apache.mesos.v1.executor.Protos.Call;
import org.apache.mesos.v1.executor.Protos.Event;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ExecutorDriverTest {
    private final BlockingQueue<String> callbacks = new LinkedBlockingQueue<>();
    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final BlockingQueue<OutputStream> streams = new LinkedBlockingQueue<>();
    private HttpServer agent;

    @BeforeEach
    void startAgent() throws IOException {
        agent = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        agent.createContext("/api/v1/executor", exchange -> {
            var call = Call.parseFrom(exchange.getRequestBody().readAllBytes());
            calls.add(call);
            if (call.hasSubscribe()) {
                exchange.sendResponseHeaders(200, 0);
                streams.add(exchange.getResponseBody());
            } else {
                exchange.sendResponseHeaders(202, -1);
                exchange.close();
            }
        });
        agent.start();
    }

    @AfterEach
    void stopAgent() {
        agent.stop(0);
    }

    @Test
    void shouldRepeatOnlyUnacknowledgedUpdatesAfterReconnecting() throws Exception {
        // given
        var driver = start("1");
        var stream = accept();
        assertThat(callbacks.take()).isEqualTo("registered");
        calls.clear();
        driver.sendStatusUpdate(status(TaskState.TASK_RUNNING));
        driver.sendStatusUpdate(status(TaskState.TASK_FINISHED));
        var first = calls.take().getUpdate().getStatus();
        var second = calls.take().getUpdate();

        // when
        send(
                stream,
                Event.newBuilder()
                        .setType(Event.Type.ACKNOWLEDGED)
                        .setAcknowledged(Event.Acknowledged.newBuilder()
                                .setTaskId(first.getTaskId())
                                .setUuid(first.getUuid())));
        stream.close();
        accept();

        // then
        assertThat(calls.take().getSubscribe().getUnacknowledgedUpdatesList()).containsExactly(second);
        assertThat(List.of(callbacks.take(), callbacks.take())).containsExactly("disconnected", "reregistered");
        assertThat(driver.abort()).isEqualTo(Status.DRIVER_ABORTED);
    }

    @Test
    void shouldShutDownWithoutCheckpointingWhenTheAgentIsLost() throws Exception {
        // given
        var driver = start("0");

        // when
        accept().close();

        // then
        assertThat(driver.join()).isEqualTo(Status.DRIVER_ABORTED);
        assertThat(callbacks).containsExactly("registered", "shutdown");
    }

    @Test
    void shouldReportAnErrorForAStagingUpdate() {
        // given
        var driver = start("1");

        // when
        driver.sendStatusUpdate(status(TaskState.TASK_STAGING));

        // then
        assertThat(driver.join()).isEqualTo(Status.DRIVER_ABORTED);
        assertThat(callbacks).containsExactly("error");
    }

    private HttpExecutorDriver start(String checkpoint) {
        var executor = (Executor) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Executor.class},
                (proxy, method, arguments) -> callbacks.add(method.getName()));
        var driver = new HttpExecutorDriver(
                executor,
                Map.of(
                        "MESOS_AGENT_ENDPOINT",
                        "127.0.0.1:" + agent.getAddress().getPort(),
                        "MESOS_FRAMEWORK_ID",
                        "f",
                        "MESOS_EXECUTOR_ID",
                        "e",
                        "MESOS_CHECKPOINT",
                        checkpoint,
                        "MESOS_RECOVERY_TIMEOUT",
                        "1mins"));
        driver.start();
        return driver;
    }

    private OutputStream accept() throws Exception {
        var stream = streams.take();
        send(
                stream,
                FakeMaster.parse(
                        Event.newBuilder(),
                        "type: SUBSCRIBED subscribed {executor_info {executor_id {value: 'e'}} framework_info {user: '' name: ''} agent_info {hostname: 'h'}}"));
        return stream;
    }

    private static void send(OutputStream stream, Event.Builder event) throws IOException {
        var bytes = event.build().toByteArray();
        stream.write((bytes.length + "\n").getBytes(StandardCharsets.UTF_8));
        stream.write(bytes);
        stream.flush();
    }

    private static TaskStatus status(TaskState state) {
        return TaskStatus.newBuilder()
                .setTaskId(TaskID.newBuilder().setValue("t"))
                .setState(state)
                .build();
    }
}
