package io.moorage.agent.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.daemon.http.CallerGate.Said;
import io.moorage.agent.daemon.nested.ContainerCalls;
import io.moorage.agent.daemon.session.Sessions;
import io.moorage.agent.engine.AgentImage;
import io.moorage.api.AgentInfo;
import io.moorage.api.Resources;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CallerGateTest {
    private static final String GUEST = "Bearer guest";
    private static final String OPERATOR = "Bearer operator";
    /** What its own routes say of a path's variables is nothing that a client could ask for. */
    private static final Map<String, String> ASKED = Map.of("/api/v1*", "/api/v1");

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = HttpClient.newHttpClient();
    private final AtomicInteger questions = new AtomicInteger();
    private Instant now = Instant.EPOCH;
    private int port;
    private List<String> paths = List.of();

    @BeforeEach
    void listen() throws Exception {
        var info = new AgentInfo("host", "127.0.0.1", 5051, Resources.NONE, new TreeMap<>(), "test");
        var agent = new ThisAgent(
                info,
                () -> AgentImage.EMPTY,
                new TaskHistory(),
                Instant.EPOCH,
                () -> Instant.EPOCH,
                Path.of("/work"),
                Path.of("/data"),
                "master",
                TreeMap::new,
                () -> Resources.NONE,
                new TreeMap<>(),
                framework -> true);
        var sessions = new Sessions(
                (config, pid, request) -> {
                    throw new AssertionError("No container runs.");
                },
                id -> false);
        var router = AgentRoutes.router(
                vertx,
                agent,
                HostView.blind(),
                new CallerGate(proof -> answer(proof.authorization()), true, () -> now),
                new ContainerCalls(agent.image(), sessions, (proof, call) -> Future.succeededFuture(403)));
        paths = router.getRoutes().stream()
                .map(route -> route.getPath())
                .filter(path -> path != null && !path.equals("/"))
                .distinct()
                .toList();
        port = vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .get(30, TimeUnit.SECONDS)
                .actualPort();
    }

    @AfterEach
    void close() throws Exception {
        vertx.close().toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    /** As masters do. */
    private Future<Said> answer(String authorization) {
        questions.incrementAndGet();
        return switch (authorization) {
            case OPERATOR ->
                Future.succeededFuture(new Said(
                        200,
                        new JsonObject()
                                .put("rights", new JsonArray().add("/flags").add("log-level"))));
            case GUEST ->
                Future.succeededFuture(new Said(
                        200,
                        new JsonObject()
                                .put("rights", new JsonArray())
                                .put("frameworks", new JsonArray())
                                .put("sandboxes", new JsonArray())));
            case "Bearer away" -> Future.failedFuture(new IOException("nobody listens"));
            default -> Future.succeededFuture(new Said(401, new JsonObject()));
        };
    }

    private HttpResponse<String> get(String path, String authorization) throws Exception {
        return send(HttpRequest.newBuilder(uri(path)), authorization);
    }

    private URI uri(String path) {
        return URI.create("http://127.0.0.1:%d%s".formatted(port, path));
    }

    private HttpResponse<String> send(HttpRequest.Builder request, String authorization) throws Exception {
        if (!authorization.isEmpty()) {
            request.header("authorization", authorization);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    @Test
    void shouldLetNobodyInWithoutProofOnAnyRouteButTwo() throws Exception {
        assertThat(paths).hasSizeGreaterThan(30);
        for (var path : paths) {
            for (var proof : List.of("", "Bearer wrong", "Basic d3Jvbmc6d3Jvbmc=")) {
                var asked = ASKED.getOrDefault(path, path).replace("*", "");
                var answer = get(asked, proof);
                boolean open = AgentRoutes.bare(asked).matches("/health|/version(\\.json)?");
                assertThat(answer.statusCode()).as("%s with '%s'", asked, proof).isEqualTo(open ? 200 : 401);
                if (!open) {
                    assertThat(answer.headers().firstValue("www-authenticate").orElse(""))
                            .startsWith("Basic realm=\"mesos-agent-read");
                }
            }
        }
    }

    @Test
    void shouldJudgeAPathBySlashesAndNamesAsRoutesDo() throws Exception {
        for (var path : paths) {
            var asked = ASKED.getOrDefault(path, path).replace("*", "");
            int status = get(asked, GUEST).statusCode();
            for (var other : List.of(asked + "/", "/" + asked, asked + "//", asked.replace("/", "/./"))) {
                assertThat(get(other, GUEST).statusCode())
                        .as("%s, where %s is answered with %d", other, asked, status)
                        .isIn(status, 403, 404);
            }
        }
        assertThat(get("/flags/", GUEST).statusCode()).isEqualTo(403);
        assertThat(get("/files/debug/", GUEST).statusCode()).isEqualTo(403);
    }

    @Test
    void shouldHoldTheListsOfItsMasters() throws Exception {
        assertThat(get("/state", GUEST).statusCode()).isEqualTo(200);
        assertThat(get("/flags", GUEST).statusCode()).isEqualTo(403);
        assertThat(get("/flags", OPERATOR).statusCode()).isEqualTo(200);
        assertThat(get("/slave(1)/flags.json", GUEST).statusCode()).isEqualTo(403);
        assertThat(get("/metrics/snapshot", OPERATOR).statusCode()).isEqualTo(403);
        assertThat(get("/files/debug", GUEST).statusCode()).isEqualTo(403);
        var level =
                "{\"type\":\"SET_LOGGING_LEVEL\",\"set_logging_level\":{\"level\":1,\"duration\":{\"nanoseconds\":1}}}";
        for (var caller : Map.of(GUEST, 403, OPERATOR, 200).entrySet()) {
            var call = HttpRequest.newBuilder(uri("/api/v1"))
                    .header("content-type", "application/json")
                    .POST(BodyPublishers.ofString(level));
            assertThat(send(call, caller.getKey()).statusCode()).isEqualTo(caller.getValue());
        }
    }

    @Test
    void shouldAskAgainAfterAWhileAndSayWhereNobodyAnswers() throws Exception {
        get("/state", OPERATOR);
        get("/state", OPERATOR);
        assertThat(questions).hasValue(1);
        now = now.plus(CallerGate.BELIEVED);
        get("/state", OPERATOR);
        assertThat(questions).hasValue(2);
        var away = get("/state", "Bearer away");
        assertThat(away.statusCode()).isEqualTo(503);
        assertThat(away.body()).contains("the agent cannot reach a master");
    }
}
