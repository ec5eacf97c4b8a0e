package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.DiscoveryInfo;
import io.moorage.api.FrameworkId;
import io.moorage.endpoints.RecordedExchange;
import io.moorage.endpoints.RecordedShape;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireLimits;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an agent answers beside what a real one of Mesos did: mistakes byte for byte, pages by their shape. */
class MesosAgentApiTest {
    private static final FrameworkId FRAMEWORK = new FrameworkId("f-1");
    private static final FrameworkId OVER = new FrameworkId("f-0");
    private static final String STDOUT = "0123456789abcdef";

    @TempDir
    private static Path directory;

    private static RunningAgent agent;
    private static String run;

    @BeforeAll
    static void runAndFinishTasks() throws Exception {
        agent = new RunningAgent(directory);
        agent.end(agent.launchGroup(OVER, "g-a"));
        agent.launchGroup(FRAMEWORK, "op-g");
        agent.end(agent.launch(OVER, "t-finish", Map.of("a", "b")));
        var http =
                new DiscoveryInfo.Port(80, Optional.of("http"), Optional.of("tcp"), Optional.empty(), new TreeMap<>());
        var discovery = new DiscoveryInfo(
                DiscoveryInfo.Visibility.CLUSTER,
                Optional.of("svc"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(http),
                new TreeMap<>());
        agent.launch(FRAMEWORK, "op-run", Map.of("a", "b"), Optional.of(discovery));
        var over = agent.launch(FRAMEWORK, "op-done", Map.of());
        run = over.containerId().value();
        Files.writeString(Files.createDirectories(Path.of(over.sandbox())).resolve("stdout"), STDOUT);
        agent.end(over);
    }

    @AfterAll
    static void stop() throws Exception {
        agent.close();
    }

    /** What was sent in chunks is recorded with their lengths. */
    private static String sent(RecordedExchange exchange) {
        var body = exchange.request().body();
        return exchange.request().headers().containsKey("transfer-encoding")
                ? body.replaceAll("(?m)^[0-9a-f]+\r\n", "").replace("\r\n", "")
                : body;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "agent-01-classic/10-get_health",
                "agent-01-classic/11-get_slave_1_health",
                "agent-01-classic/15-get_files_browse_path_",
                "agent-01-classic/18-get_nope",
                "agent-01-classic/19-get_slave_1_api_v1",
                "classic-01-master/27-get_files_browse",
                "classic-01-master/28-get_files_browse_path_nope",
                "nested-io-01-attach/21-attach_container_output-unknown",
                "nested-io-01-attach/22-attach_container_input-unknown",
                "nested-io-01-attach/26-attach_container_input-plain-json",
                "nested-io-01-attach/27-attach_container_input-no-message-content-type"
            })
    void shouldAnswerByteForByteAsRecorded(String name) throws Exception {
        // given
        var exchange = RecordedExchange.of(name);
        var request = HttpRequest.newBuilder(agent.uri(exchange.target()))
                .method(exchange.method(), BodyPublishers.ofString(sent(exchange)));
        for (var header : List.of("content-type", "accept", "message-accept", "message-content-type")) {
            Optional.ofNullable(exchange.request().headers().get(header))
                    .ifPresent(value -> request.header(header, value));
        }

        // when
        var answer = RunningAgent.HTTP.send(request.build(), BodyHandlers.ofString());

        // then
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(exchange.status());
        assertThat(answer.body()).isEqualTo(exchange.response().body());
        for (var header : List.of("content-type", "allow")) {
            assertThat(answer.headers().firstValue(header))
                    .as(header)
                    .isEqualTo(Optional.ofNullable(exchange.response().headers().get(header)));
        }
    }

    @Test
    void shouldAnswerInTheShapesThatMesosHas() throws Exception {
        // given
        var shape = new RecordedShape("agent-differences.txt");
        var recorded = Map.of(
                "/state", "agent-01-classic/01-get_state",
                "/monitor/statistics", "agent-01-classic/04-get_monitor_statistics",
                "/containers", "agent-01-classic/06-get_containers",
                "/flags", "agent-01-classic/08-get_flags",
                "/version", "agent-01-classic/12-get_version",
                "/metrics/snapshot", "agent-01-classic/13-get_metrics_snapshot");

        // when
        for (var endpoint : recorded.entrySet()) {
            var answer = agent.get("/slave(1)" + endpoint.getKey());
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            assertThat(agent.get(endpoint.getKey() + ".json").statusCode()).isEqualTo(200);
            shape.compare(endpoint.getKey(), endpoint.getValue() + ".response.txt", answer.body());
        }
        shape.compare(
                "GET_STATE",
                "agent-restart-01-checkpoint/16-agent-get_state-after-restart.response.txt",
                agent.call("{\"type\":\"GET_STATE\"}").body());
        shape.compare(
                "GET_CONTAINERS",
                "nested-io-01-attach/07-get_containers.response.txt",
                agent.call("{\"type\":\"GET_CONTAINERS\",\"get_containers\":{\"show_nested\":true}}")
                        .body());

        // then
        shape.requireNamed();
    }

    @Test
    void shouldTellOfItsHost() throws Exception {
        assertThat(new JsonObject(agent.get("/system/stats.json").body()).fieldNames())
                .containsExactlyInAnyOrder(
                        "avg_load_15min",
                        "avg_load_1min",
                        "avg_load_5min",
                        "cpus_total",
                        "mem_free_bytes",
                        "mem_total_bytes");
    }

    @Test
    void shouldShowWhereTheSandboxOfATaskThatIsOverLies() throws Exception {
        // when
        var framework = new JsonObject(agent.get("/state").body())
                .getJsonArray("frameworks")
                .getJsonObject(0);
        var over = framework.getJsonArray("completed_executors").getJsonObject(0);

        // then
        assertThat(framework.getString("name")).isEqualTo("bg");
        assertThat(over.getString("id")).isEqualTo("op-done");
        assertThat(over.getString("directory")).endsWith("/executors/op-done/runs/" + run);
        assertThat(over.getJsonArray("completed_tasks")
                        .getJsonObject(0)
                        .getJsonArray("statuses")
                        .getJsonObject(1)
                        .getString("state"))
                .isEqualTo("TASK_FINISHED");
        assertThat(agent.get("/files/debug").body())
                .contains(
                        "\"/slave/log\":\"",
                        "\"/frameworks/%s/executors/op-done/runs/latest\":".formatted(FRAMEWORK.value()));
        var dataFolder = "%s/slaves/%s/frameworks/%s/executors/op-done/runs/latest/stdout"
                .formatted(directory.resolve("data"), FakeMaster.AGENT.value(), FRAMEWORK.value());
        assertThat(agent.get("/files/read.json?offset=0&length=10&path=" + dataFolder)
                        .body())
                .isEqualTo("{\"data\":\"0123456789\",\"offset\":0}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s/slaves/../../../../etc/passwd",
                "%s/slaves/c-1-A1/frameworks/../frameworks/f/executors/e/runs/latest",
                "%s/journal",
                "%s",
                "/frameworks/%%2e%%2e/executors/op-done/runs/latest",
                "/etc/passwd",
                "/slave/log/../../data",
                "/frameworks/f%%00/executors/op-done/runs/latest"
            })
    void shouldShowNothingButSandboxes(String path) throws Exception {
        // when
        var asked = path.formatted(directory.resolve("data"));

        // then
        assertThat(agent.get("/files/read?offset=0&path=" + asked).statusCode()).isEqualTo(404);
        assertThat(agent.get("/files/browse?path=" + asked).statusCode()).isEqualTo(404);
    }

    @Test
    void shouldAnswerCallsInBothEncodings() throws Exception {
        // given
        var codec = new WireCodec(WireLimits.DEFAULT);
        var types = new ArrayList<>(
                List.of("GET_HEALTH", "GET_FLAGS", "GET_VERSION", "GET_LOGGING_LEVEL", "GET_STATE", "GET_FRAMEWORKS"));
        types.addAll(List.of("GET_EXECUTORS", "GET_OPERATIONS", "GET_TASKS", "GET_AGENT", "GET_RESOURCE_PROVIDERS"));

        for (var type : types) {
            // when
            var call = Message.builder(Schema.mesosV1().message("agent.Call"))
                    .set("type", type)
                    .build();
            var answer = RunningAgent.HTTP.send(
                    HttpRequest.newBuilder(agent.uri("/slave(1)/api/v1"))
                            .header("content-type", "application/x-protobuf")
                            .header("accept", "application/x-protobuf")
                            .POST(BodyPublishers.ofByteArray(codec.encode(Encoding.PROTOBUF, call)))
                            .build(),
                    BodyHandlers.ofByteArray());

            // then
            assertThat(answer.statusCode()).as(type).isEqualTo(200);
            assertThat(codec.decode(
                            Encoding.PROTOBUF, answer.body(), Schema.mesosV1().message("agent.Response")))
                    .hasToString(agent.call("{\"type\":\"%s\"}".formatted(type)).body());
        }
        assertThat(agent.call("{\"type\":\"GET_METRICS\",\"get_metrics\":{}}").body())
                .contains("slave/tasks_running");
        assertThat(agent.call("{\"type\":\"WAIT_NESTED_CONTAINER\"}").body())
                .isEqualTo("Failed to validate agent::Call: Expecting 'wait_nested_container' to be present");
        assertThat(agent.call("{\"type\":\"PRUNE_IMAGES\"}").statusCode()).isEqualTo(501);
    }

    /** Recorded requests with bytes changed, cut off and doubled, at any path: each has an answer, and none is a failure of the agent. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    @Tag("simulation")
    void shouldHaveAnAnswerToWhateverIsSent(long seed) throws Exception {
        // given
        var random = new Random(seed);
        var bodies = List.of(
                "{\"type\":\"LIST_FILES\",\"list_files\":{\"path\":\"/frameworks/f-1/executors/op-done/runs/latest\"}}",
                "{\"type\":\"READ_FILE\",\"read_file\":{\"path\":\"/slave/log\",\"offset\":0,\"length\":100}}");
        var paths =
                List.of("/files/read", "/files/browse", "/state", "/containers", "/logging/toggle", "/slave(1)/flags");
        var values = List.of("-2", "0", "99999999999999999999", "", "%00", "%c3%28", "%252e%252e", "/slave/log", "f");

        int requests = Boolean.getBoolean("moorage.test.full") ? 150 : 25;
        for (int i = 0; i < requests; i++) {
            // when
            var body = spoiled(bodies.get(random.nextInt(bodies.size())).getBytes(StandardCharsets.UTF_8), random);
            var posted = RunningAgent.HTTP.send(
                    HttpRequest.newBuilder(agent.uri("/api/v1"))
                            .header(
                                    "content-type",
                                    random.nextInt(4) == 0 ? "application/x-protobuf" : "application/json")
                            .POST(BodyPublishers.ofByteArray(body))
                            .build(),
                    BodyHandlers.ofByteArray());
            var query = Stream.of("path", "offset", "length", "limit", "level", "duration", "jsonp")
                    .filter(name -> random.nextBoolean())
                    .map(name -> name + "=" + values.get(random.nextInt(values.size())))
                    .collect(Collectors.joining("&"));
            var asked = agent.get(paths.get(random.nextInt(paths.size())) + "?" + query);

            // then
            assertThat(posted.statusCode())
                    .as("seed %d: %s", seed, new String(body, StandardCharsets.ISO_8859_1))
                    .isIn(200, 400, 404, 501);
            assertThat(asked.statusCode()).as("seed %d: %s", seed, asked.uri()).isIn(200, 400, 404);
        }
    }

    private static byte[] spoiled(byte[] body, Random random) {
        var spoiled = Arrays.copyOf(body, random.nextInt(5) == 0 ? random.nextInt(2 * body.length) : body.length);
        for (int change = random.nextInt(4); change > 0 && spoiled.length > 0; change--) {
            spoiled[random.nextInt(spoiled.length)] = (byte) random.nextInt(256);
        }
        return spoiled;
    }

    @Test
    void shouldAnswerWhateverItIsCalled() throws Exception {
        for (var call : List.of(
                "{'type':'PRUNE_IMAGES','prune_images':{}}",
                "{'type':'PRUNE_IMAGES'}",
                "{'type':'UNKNOWN'}",
                "{'type':'MARK_RESOURCE_PROVIDER_GONE','mark_resource_provider_gone':{'resource_provider_id':{'value':'r'}}}")) {
            assertThat(agent.call(call.replace('\'', '"')).statusCode())
                    .as(call)
                    .isEqualTo(501);
        }
    }

    @Test
    void shouldAnswerCallsBelowThePathOfItsApi() throws Exception {
        for (var path : Map.of("/api/v1/operator", 200, "/api/v1/executor", 400, "/slave(1)/api/v1/operator", 200)
                .entrySet()) {
            var answer = RunningAgent.HTTP.send(
                    HttpRequest.newBuilder(agent.uri(path.getKey()))
                            .header("content-type", "application/json")
                            .POST(BodyPublishers.ofString("{\"type\":\"GET_HEALTH\"}"))
                            .build(),
                    BodyHandlers.ofString());
            assertThat(answer.statusCode()).as(path.getKey()).isEqualTo(path.getValue());
        }
    }

    @Test
    void shouldLogMoreForAWhile() throws Exception {
        // when, then
        assertThat(agent.get("/logging/toggle").body()).isEqualTo("0\n");
        assertThat(agent.get("/logging/toggle?level=1").body()).isEqualTo("Expecting 'duration=value' in query.\n");
        assertThat(agent.get("/logging/toggle?level=1&duration=1hrs").statusCode())
                .isEqualTo(200);
        assertThat(agent.get("/logging/toggle").body()).isEqualTo("1\n");
        assertThat(agent.call(
                                "{\"type\":\"SET_LOGGING_LEVEL\",\"set_logging_level\":{\"level\":0,\"duration\":{\"nanoseconds\":0}}}")
                        .statusCode())
                .isEqualTo(200);
        assertThat(agent.call("{\"type\":\"GET_LOGGING_LEVEL\"}").body()).contains("\"level\":0");
    }

    @Test
    void shouldAnswerHundredsOfPipelinedRequests() throws Exception {
        var request = "GET /state HTTP/1.1\r\nHost: 127.0.0.1\r\n";
        var requests = (request + "\r\n").repeat(499) + request + "Connection: close\r\n\r\n";

        try (var socket =
                new Socket(InetAddress.getLoopbackAddress(), agent.uri("/").getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.US_ASCII));

            var responses = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(responses.split("HTTP/1.1 200 OK", -1)).hasSize(501);
        }
    }

    @Test
    void shouldSpareWhoPollsWhatHeHas() throws Exception {
        // when
        var first = agent.get("/state", "if-none-match", "\"\"");
        var tag = first.headers().firstValue("etag").orElseThrow();
        var second = agent.get("/state", "if-none-match", tag);
        var compressed = RunningAgent.HTTP.send(
                HttpRequest.newBuilder(agent.uri("/state"))
                        .header("accept-encoding", "gzip")
                        .build(),
                BodyHandlers.ofByteArray());

        // then
        assertThat(first.statusCode()).isEqualTo(200);
        assertThat(second.statusCode()).isEqualTo(304);
        assertThat(second.body()).isEmpty();
        assertThat(agent.get("/state").headers().firstValue("etag")).isEmpty();
        assertThat(compressed.headers().firstValue("content-encoding")).hasValue("gzip");
        assertThat(new String(
                        new GZIPInputStream(new ByteArrayInputStream(compressed.body())).readAllBytes(),
                        StandardCharsets.UTF_8))
                .isEqualTo(first.body());
        assertThat(new JsonArray(agent.get("/containers?limit=0").body())).isEmpty();
        assertThat(agent.get("/containers?limit=x").statusCode()).isEqualTo(400);
        assertThat(agent.get("/state?jsonp=f").body()).startsWith("f({");
    }
}
