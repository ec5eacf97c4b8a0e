package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.master.mesos.operator.OperatorStreams;
import io.moorage.testing.Await;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The event stream of Mesos' operator API, and what the same master remembers of what the stream told. */
class OperatorStreamTest {
    private static final String SUBSCRIBE = """
            {"type": "SUBSCRIBE", "subscribe": {"framework_info": {"user": "root", "name": "%s", "roles": ["%s"],
                "principal": "somebody", "checkpoint": true, "labels": {"labels": [{"key": "a", "value": "b"}]},
                "capabilities": [{"type": "MULTI_ROLE"}, {"type": "PARTITION_AWARE"}]},
                "offer_constraints": {"role_constraints": {"%s": {"groups": [{"attribute_constraints": [
                    {"selector": {"attribute_name": "rack"}, "predicate": {"not_exists": {}}}]}]}}}}}""";

    private static RunningMaster master;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        master = RunningMaster.start(data, Map.of());
    }

    @AfterAll
    static void stop() {
        master.close();
    }

    private static MesosFramework framework(String name) {
        return MesosFramework.subscribe(master.port(), Encoding.JSON, SUBSCRIBE.formatted(name, name, name));
    }

    private static void launch(MesosFramework framework, String id, Message offer, Stream<String> tasks) {
        var infos = tasks.map(task -> """
                        {"name": "%s", "task_id": {"value": "%s"}, "agent_id": {"value": "%s"}, "command": {"value": "true"},
                         "resources": [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 0.1}}]}""".formatted(task, task, MesosFramework.value(offer, "agent_id")))
                .toList();
        var answer = framework.call("""
                {"type": "ACCEPT", "framework_id": {"value": "%s"}, "accept": {"offer_ids": [{"value": "%s"}],
                    "operations": [{"type": "LAUNCH", "launch": {"task_infos": %s}}], "filters": {"refuse_seconds": 0}}}""".formatted(id, MesosFramework.value(offer, "id"), infos));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(202);
    }

    private static JsonObject ask(String call) {
        var answer = master.send(java.net.http.HttpRequest.newBuilder(master.uri("/api/v1"))
                .header("content-type", "application/json")
                .POST(java.net.http.HttpRequest.BodyPublishers.ofString("{\"type\":\"%s\"}".formatted(call))));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return new JsonObject(answer.body()).getJsonObject(call.toLowerCase(java.util.Locale.ROOT));
    }

    @Test
    void shouldTellWhatHappensInOrderAndRememberIt() {
        // given
        try (var json = MesosOperator.subscribe(master, Encoding.JSON);
                var protobuf = MesosOperator.subscribe(master, Encoding.PROTOBUF)) {
            var state = json.next();
            assertThat(MesosOperator.type(state)).isEqualTo("SUBSCRIBED");
            assertThat(MesosOperator.type(json.heard.peek() == null ? json.heard.poll() : json.heard.peek()))
                    .isEqualTo("HEARTBEAT");
            assertThat(protobuf.next().message("subscribed").orElseThrow().decimal("heartbeat_interval_seconds"))
                    .hasValue(15.0);

            // when
            String id;
            try (var framework = framework("told")) {
                id = framework.awaitId();
                var agent = FakeAgent.registered(master.port(), "told", Resources.of(4, 1_024, 1_024));
                launch(framework, id, framework.awaitOffer(), Stream.of("first"));
                framework.acknowledge(id, framework.awaitStatus("TASK_RUNNING"));
                agent.update(new TaskId("first"), TaskState.TASK_FINISHED);
                framework.acknowledge(id, framework.awaitStatus("TASK_FINISHED"));
                agent.close();
                framework.call("{\"type\":\"TEARDOWN\",\"framework_id\":{\"value\":\"%s\"}}".formatted(id));
            }

            // then
            var events = json.through("AGENT_REMOVED");
            assertThat(events.stream().map(MesosOperator::type).filter(type -> !type.equals("FRAMEWORK_UPDATED")))
                    .containsExactlyInAnyOrder(
                            "FRAMEWORK_ADDED",
                            "AGENT_ADDED",
                            "TASK_ADDED",
                            "TASK_UPDATED",
                            "TASK_UPDATED",
                            "FRAMEWORK_REMOVED",
                            "AGENT_REMOVED")
                    .startsWith("FRAMEWORK_ADDED", "AGENT_ADDED", "TASK_ADDED", "TASK_UPDATED", "TASK_UPDATED");
            assertThat(protobuf.through("AGENT_REMOVED")).isEqualTo(events);
            assertThat(events.getFirst().toString())
                    .contains("\"principal\":\"somebody\"")
                    .contains("\"labels\":{\"labels\":[{\"key\":\"a\",\"value\":\"b\"}]}")
                    .contains("{\"selector\":{\"attribute_name\":\"rack\"},\"predicate\":{\"not_exists\":{}}}");

            var over = ask("GET_TASKS").getJsonArray("completed_tasks").getJsonObject(0);
            assertThat(over.getString("state")).isEqualTo("TASK_FINISHED");
            assertThat(over.getJsonArray("statuses").stream().map(status -> ((JsonObject) status).getString("state")))
                    .containsExactly("TASK_RUNNING", "TASK_FINISHED");
            var completed = new JsonObject(
                            master.get("/frameworks?framework_id=" + id).body())
                    .getJsonArray("completed_frameworks")
                    .getJsonObject(0);
            assertThat(completed.getDouble("registered_time")).isPositive();
            assertThat(completed.getDouble("unregistered_time")).isPositive();
            assertThat(completed.getString("principal")).isEqualTo("somebody");
            assertThat(completed.getJsonArray("completed_tasks")).hasSize(1);
            var metrics = new JsonObject(master.get("/metrics/snapshot").body());
            assertThat(metrics.getDouble("master/tasks_finished")).isEqualTo(1);
            assertThat(metrics.getDouble("master/valid_status_updates")).isGreaterThanOrEqualTo(2);
            assertThat(metrics.getDouble("master/frameworks/told/%s/calls/acknowledge".formatted(id)))
                    .isEqualTo(2);
            assertThat(metrics.getDouble("master/frameworks/told/%s/tasks/terminal/task_finished".formatted(id)))
                    .isEqualTo(1);
        }
    }

    @Test
    void shouldLeaveNoGapBetweenTheStateAndTheFirstEvent() {
        // given
        int tasks = 30;
        try (var framework = framework("steady");
                var agent = FakeAgent.registered(master.port(), "steady", Resources.of(8, 1_024, 1_024))) {
            var id = framework.awaitId();
            var streams = new ArrayList<MesosOperator>();

            // when
            for (int i = 0; i < tasks; i++) {
                launch(framework, id, framework.awaitOffer(), Stream.of("steady-" + i));
                streams.add(MesosOperator.subscribe(master, Encoding.JSON));
            }

            // then
            var all = IntStream.range(0, tasks).mapToObj(i -> "steady-" + i).toList();
            for (var stream : streams) {
                var known = new ArrayList<>(steady(stream.next()
                        .message("subscribed")
                        .orElseThrow()
                        .message("get_state")
                        .orElseThrow()
                        .message("get_tasks")
                        .orElseThrow()
                        .messages("tasks")));
                while (known.size() < tasks) {
                    stream.next()
                            .message("task_added")
                            .ifPresent(added -> known.addAll(
                                    steady(List.of(added.message("task").orElseThrow()))));
                }
                assertThat(known).containsExactlyInAnyOrderElementsOf(all);
                stream.close();
            }
            assertThat(new TreeSet<>(agent.running.keySet())).isEqualTo(new TreeSet<>(all));
        }
    }

    private static List<String> steady(List<Message> tasks) {
        return tasks.stream()
                .map(task -> MesosFramework.value(task, "task_id"))
                .filter(id -> id.startsWith("steady"))
                .toList();
    }

    @Test
    void shouldRefuseOneStreamTooMany() throws IOException {
        // given
        var request =
                "POST /api/v1 HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 20\r\n\r\n{\"type\":\"SUBSCRIBE\"}";
        var open = new ArrayList<Socket>();
        try {
            // when
            for (int i = 0; i <= OperatorStreams.STREAMS_MAX; i++) {
                var socket = new Socket("127.0.0.1", master.port());
                open.add(socket);
                socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            }

            // then
            var refused = new ArrayList<Socket>();
            for (var socket : open) {
                if (read(socket, 12).endsWith("503")) {
                    refused.add(socket);
                }
            }
            assertThat(refused).hasSize(1);
            assertThat(readThrough(refused.getFirst(), "(limit 1000)"))
                    .contains("Service Unavailable")
                    .contains("retry-after: 1")
                    .contains("Too many operator streams (limit 1000)");
        } finally {
            for (var socket : open) {
                socket.close();
            }
        }
        Await.eventually("streams that are closed make room for others", () -> {
            try (var stream = MesosOperator.subscribe(master, Encoding.JSON)) {
                return stream.status() == 200;
            }
        });
    }

    private static String read(Socket socket, int bytes) throws IOException {
        return new String(socket.getInputStream().readNBytes(bytes), StandardCharsets.US_ASCII);
    }

    private static String readThrough(Socket socket, String end) throws IOException {
        var said = new StringBuilder();
        for (int next = socket.getInputStream().read();
                next >= 0;
                next = socket.getInputStream().read()) {
            said.append((char) next);
            if (said.toString().endsWith(end)) {
                break;
            }
        }
        return said.toString();
    }
}
