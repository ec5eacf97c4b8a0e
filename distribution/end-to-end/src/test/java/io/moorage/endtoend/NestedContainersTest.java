package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.endtoend.Recording.Exchange;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.Processes;
import io.moorage.wire.Encoding;
import io.moorage.wire.Schema;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The container calls of a real agent, in the task group of a Mesos recording and in a custom executor. */
@Tag("full")
@Tag("replay")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NestedContainersTest {
    private final Recording recording = Recording.read("nested-io-01-attach");
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** This run's IDs by the recorded ones. */
    private final Map<String, String> ids = new HashMap<>();

    private LocalCluster cluster;
    private ReplayedStream scheduler;
    private String agent;
    private JsonNode plain;

    @BeforeAll
    void launchTheRecordedGroup() throws Exception {
        cluster = LocalCluster.masterAndAgent("--runtime", "process");
        var subscribed = send(1);
        scheduler = new ReplayedStream(
                subscribed.body(), Encoding.JSON, Schema.mesosV1().message("scheduler.Event"), again -> {});
        ids.put(
                step(1).answer().header("mesos-stream-id"),
                subscribed.headers().firstValue("mesos-stream-id").orElseThrow());
        var offer = learn(
                event -> event.has("offers"),
                "/offers/offers/0",
                "/id/value",
                "/framework_id/value",
                "/agent_id/value");
        agent = "http://127.0.0.1:" + offer.at("/url/address/port");
        var accept = Recording.json(step(2).request().text());
        accept.path("accept").withArrayProperty("operations").add(Recording.json("""
    {"type": "LAUNCH", "launch": {"task_infos": [{"name": "c", "task_id": {"value": "custom"}, "agent_id": %s,
     "resources": [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 0.1}}],
     "executor": {"executor_id": {"value": "e"}, "command": {"value": "exec sleep 600"}}}]}}""".formatted(
                        offer.path("agent_id"))));
        send(step(2), accept.toString());
        int acknowledgement = 3;
        for (var state : List.of("TASK_STARTING", "TASK_RUNNING")) {
            for (var task : List.of("n-plain", "n-tty")) {
                var status = learn(
                        event -> event.at("/update/status/task_id/value")
                                        .asText()
                                        .equals(task)
                                && event.findPath("state").asText().equals(state),
                        "/update/status",
                        "/uuid",
                        "/container_status/container_id/value",
                        "/container_status/container_id/parent/value");
                plain = task.equals("n-plain") ? status.findPath("container_id") : plain;
                send(acknowledgement++);
            }
        }
    }

    @AfterAll
    void stop() throws Exception {
        try (var running = cluster) {
            send(28);
            running.await(
                    "the executor exits",
                    () -> Processes.find(running.agentData(), "600").isEmpty());
        } finally {
            http.shutdownNow();
        }
    }

    @Test
    void shouldReplayASessionWithInput() throws Exception {
        var session = stream(send(8));
        replay(9, 10);
        assertThat(output(session, "done\n"))
                .contains("MESOS_SANDBOX=", "MESOS_TASK_ID=n-plain")
                .endsWith("hello\nworld\ndone\n");
    }

    /** Mesos ignores the initial size, and responds 500 to input whose session has exited. */
    @Test
    void shouldReplayATerminalSession() throws Exception {
        var session = stream(send(11));
        output(session, "24 80\r\n");
        assertThat(request(step(12), step(12).request().text()).statusCode()).isEqualTo(200);
        assertThat(output(session, "x=typed\r\n")).matches("/dev/pts/\\d+\r\n24 80\r\ntyped\r\n50 132\r\nx=typed\r\n");
    }

    @Test
    void shouldReplayAClientThatDisconnects() throws Exception {
        var recorded = Recording.json(translate(step(7).answer().text())).findValues("container_id");
        var id = Recording.json(translate(step(13).request().text())).findPath("container_id");
        var session = send(13);
        assertThat(Recording.json(text(send(7))).findValues("container_id"))
                .containsAll(recorded)
                .contains(id);
        session.body().close();
        replay(16);
        assertThat(Recording.json(text(send(15))).findValues("container_id"))
                .containsAll(recorded)
                .doesNotContain(id);
    }

    @Test
    void shouldReplayAttachingToATaskWithATerminal() throws Exception {
        assertThat(exec("n-tty", "until grep -q 80 stdout; do sleep 0.1; done; cat stdout"))
                .matches("tty start\r\n/dev/pts/\\d+\r\n24 80\r\n");
        var attached = stream(send(17));
        replay(18);
        assertThat(output(attached, "got line two\r\n").lines())
                .containsExactlyInAnyOrderElementsOf(
                        data(step(17).events()).lines().toList());
    }

    @Test
    void shouldReplayTheRejections() throws Exception {
        replay(19, 20, 21, 22, 23, 24, 25, 26, 27);
    }

    @ParameterizedTest
    @ValueSource(strings = {"_NESTED_CONTAINER", "_CONTAINER"})
    void shouldLaunchSignalAndRemoveAContainerWithItsChildren(String form) throws Exception {
        var id = child("n" + form, plain);
        var command = ",'command':{'value':'pwd; exec sleep 500'}";
        var stdout = "containers/n" + form + "/stdout";
        assertThat(call("LAUNCH" + form, id, command)).isEqualTo("200 ");
        assertThat(call("LAUNCH" + form, id, command)).isEqualTo("202 ");
        assertThat(call("LAUNCH" + form, child("inner", id), command)).isEqualTo("200 ");
        assertThat(exec("n-plain", "until [ -s %1$s ]; do sleep 0.1; done; cat %1$s".formatted(stdout)))
                .endsWith("/containers/n" + form + "\n");
        assertThat(call("REMOVE" + form, id, "")).startsWith("500");

        assertThat(call("KILL" + form, id, ",'signal':15")).isEqualTo("200 ");

        assertThat(call("WAIT" + form, id, "")).endsWith("\"exit_status\":15}}");
        assertThat(call("WAIT" + form, child("inner", id), "")).endsWith("\"exit_status\":9}}");
        assertThat(call("KILL" + form, id, "")).startsWith("404");
        assertThat(call("REMOVE" + form, id, "")).isEqualTo("200 ");
        assertThat(call("WAIT" + form, id, "")).startsWith("404");
        assertThat(exec("n-plain", "ls containers")).doesNotContain("n" + form);
    }

    @Test
    void shouldRejectInvalidLaunches() throws Exception {
        var command = ",'command':{'value':'true'}";
        assertThat(call("LAUNCH_CONTAINER", child("..", plain), command))
                .startsWith("400")
                .contains("periods");
        assertThat(call("LAUNCH_CONTAINER", "{'value':'x'}", command))
                .startsWith("400")
                .contains("standalone");
        assertThat(call("LAUNCH_CONTAINER", child("x", plain), ""))
                .startsWith("400")
                .contains("'command'");
        assertThat(call("LAUNCH_CONTAINER", child("x", plain), ",'command':{'value':'id','user':'bin'}"))
                .startsWith("400")
                .contains("user");
        assertThat(call("LAUNCH_CONTAINER", child("x", "{'value':'nope'}"), command))
                .startsWith("404");
        assertThat(call("LAUNCH_CONTAINER", child("x", plain.path("parent")), command))
                .startsWith("400")
                .contains("one of its tasks as the parent, such as "
                        + plain.at("/parent/value").asText() + ".");
    }

    @Test
    void shouldLimitAnExecutorsTokenToItsOwnContainer() throws Exception {
        var token = exec("custom", "printf %s $MESOS_EXECUTOR_AUTHENTICATION_TOKEN");
        var own = child("x", "{'value':'%s'}".formatted(token.substring(0, token.indexOf('.'))));
        var command = ",'command':{'value':'exit 1'}";

        assertThat(call("LAUNCH_CONTAINER", own, command, token)).isEqualTo("200 ");
        assertThat(call("WAIT_CONTAINER", own, "", token)).endsWith("256}}");
        assertThat(call("LAUNCH_CONTAINER", child("x", plain), command, token)).startsWith("403");
    }

    @Test
    void shouldCloseASessionThatNewAclsDeny() throws Exception {
        var body = step(13).request().text().replace("85173648", "00000000").replace("sleep 1000", "exec sleep 777");
        var session = send(step(13), body);
        cluster.await(
                "the command runs",
                () -> !Processes.find(cluster.agentData(), "777").isEmpty());
        try {
            applyAcls("{'exec_tasks':[{'principals':{'type':'ANY'},'users':{'type':'NONE'}}]}");

            assertThatThrownBy(() -> text(session)).isInstanceOf(IOException.class);
            cluster.await(
                    "the command is killed",
                    () -> Processes.find(cluster.agentData(), "777").isEmpty());
        } finally {
            applyAcls("{}");
        }
    }

    private void applyAcls(String acls) throws IOException {
        cluster.api().post("/moorage/v1/rules", "{\"acls\":\"%s\"}".formatted(acls.replace("'", "\\\"")));
    }

    private String exec(String task, String script) {
        return InProcessMoor.at(cluster).succeed("exec", task, "--", "sh", "-c", script);
    }

    private static String child(String name, Object parent) {
        return "{'value':'%s','parent':%s}".formatted(name, parent);
    }

    private String call(String type, String id, String fields) throws Exception {
        return call(type, id, fields, "none");
    }

    private String call(String type, String id, String fields, String token) throws Exception {
        var body =
                "{'type':'%s','%s':{'container_id':%s%s}}".formatted(type, type.toLowerCase(Locale.ROOT), id, fields);
        var request = HttpRequest.newBuilder(URI.create(agent + "/api/v1"))
                .headers("content-type", "application/json", "authorization", "Bearer " + token)
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    /** Waits for an event, and maps the IDs of its recorded counterpart to its own. */
    private JsonNode learn(Predicate<JsonNode> wanted, String root, String... fields) {
        var actual = scheduler
                .await(() -> scheduler.events().stream().filter(wanted).findFirst())
                .orElseThrow(() -> new AssertionError(scheduler.events()))
                .at(root);
        var recorded = step(1).events().stream()
                .filter(wanted)
                .findFirst()
                .orElseThrow()
                .at(root);
        for (var field : fields) {
            ids.put(recorded.at(field).asText(), actual.at(field).asText());
        }
        return actual;
    }

    private String translate(String recorded) {
        var text = recorded;
        for (var id : ids.entrySet()) {
            text = text.replace(id.getKey(), id.getValue());
        }
        return text;
    }

    private Exchange step(int number) {
        return recording.exchanges().stream()
                .filter(exchange -> exchange.number() == number)
                .findFirst()
                .orElseThrow();
    }

    private void replay(int... numbers) throws Exception {
        for (int number : numbers) {
            assertThat(text(send(number))).isEqualTo(step(number).answer().text());
        }
    }

    private HttpResponse<InputStream> send(int number) throws Exception {
        return send(step(number), step(number).request().text());
    }

    private HttpResponse<InputStream> send(Exchange exchange, String body) throws Exception {
        var response = request(exchange, body);
        if (response.statusCode() != exchange.status()) {
            throw new AssertionError("%s: %d %s".formatted(exchange, response.statusCode(), text(response)));
        }
        for (var header : List.of("content-type", "message-content-type")) {
            assertThat(response.headers().firstValue(header).orElse(""))
                    .as("%s", exchange)
                    .isEqualTo(exchange.answer().header(header));
        }
        return response;
    }

    private HttpResponse<InputStream> request(Exchange exchange, String body) throws Exception {
        var host = exchange.path().endsWith("scheduler") ? cluster.url() : agent;
        var request = HttpRequest.newBuilder(URI.create(host + exchange.path()))
                .POST(HttpRequest.BodyPublishers.ofString(translate(body)));
        exchange.request().headers().forEach((name, value) -> {
            if (name.matches(".*(accept|content-type|stream-id)")) {
                request.header(name, translate(value));
            }
        });
        return http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    }

    private static String text(HttpResponse<InputStream> response) throws IOException {
        return new String(response.body().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static ReplayedStream stream(HttpResponse<InputStream> response) {
        return new ReplayedStream(
                response.body(), Encoding.JSON, Schema.mesosV1().message("agent.ProcessIO"), again -> {});
    }

    private static String output(ReplayedStream stream, String awaited) {
        return stream.await(() -> Optional.of(data(stream.events())).filter(text -> text.contains(awaited)))
                .orElseThrow(() -> new AssertionError(data(stream.events())));
    }

    private static String data(List<JsonNode> records) {
        return records.stream()
                .map(record -> new String(
                        Base64.getDecoder().decode(record.at("/data/data").asText()), StandardCharsets.UTF_8))
                .collect(Collectors.joining());
    }
}
