package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.daemon.executor.ExecutorApi;
import io.moorage.api.AgentInfo;
import io.moorage.api.Resources;
import io.moorage.testing.OtherUser;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ExecutorApiTest {
    private static final String TOKEN = "MESOS_EXECUTOR_AUTHENTICATION_TOKEN";
    private static final String HEARTBEAT = "'type':'HEARTBEAT'";
    private static final String UPDATE =
            "'type':'UPDATE','update':{'status':{'task_id':{'value':'t'},'state':'TASK_RUNNING','source':'SOURCE_EXECUTOR','uuid':'046cL45vQai2miMVV4rk7g=='}}";

    private RunningAgent agent;
    private String token;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        agent = new RunningAgent(directory);
        token = agent.launchExecutor("f").getOrDefault(TOKEN, "");
    }

    @AfterEach
    void stop() throws Exception {
        agent.close();
    }

    @Test
    void shouldRejectInvalidCalls() throws Exception {
        assertThat(post("f", UPDATE)).isEqualTo("403 Executor is not subscribed");
        assertThat(post("nobody", UPDATE)).isEqualTo("400 Executor cannot be found");
        assertThat(post("f", UPDATE.replace("uuid", "data")))
                .isEqualTo("400 Failed to validate Executor::Call: Expecting 'uuid' to be present");
        assertThat(post("f", "{")).startsWith("400 Failed to parse body into JSON");
        assertThat(post("f", UPDATE.replace("RUNNING", "STAGING"))).contains("400", "cannot report TASK_STAGING");
        assertThat(post("f", UPDATE.replace("_EXECUTOR", "_MASTER"))).contains("400", "SOURCE_EXECUTOR");
        assertThat(post("f", "'type':'MESSAGE','message':{'data':'%s'}".formatted("AAAA".repeat(350_000))))
                .contains("400", "at most 1048576 bytes");
        var random = new Random(1);
        for (int i = 0; i < 100; i++) {
            var damaged = new StringBuilder(UPDATE);
            damaged.setCharAt(random.nextInt(damaged.length()), (char) random.nextInt(' ', '~'));
            assertThat(post("f", damaged.toString())).as("%s", damaged).startsWith("40");
        }
    }

    @Test
    void shouldAcceptOnlyTheExecutorsOwnToken() throws Exception {
        agent.launchExecutor("g");
        assertThat(post("g", HEARTBEAT)).isEqualTo("403 The token belongs to another executor.");
        token += "0";
        assertThat(post("f", HEARTBEAT)).startsWith("401");
    }

    @Test
    void shouldStreamEventsAndShowTheExecutor() throws Exception {
        try (var stream = RunningAgent.HTTP
                .send(request("f", "'type':'SUBSCRIBE','subscribe':{}"), HttpResponse.BodyHandlers.ofInputStream())
                .body()) {
            assertThat(next(stream))
                    .contains("SUBSCRIBED", "executor_info", "framework_info", "agent_info", "container_id");
            assertThat(next(stream)).contains("LAUNCH", "\"data\":\"YWJj\"");
            assertThat(post("f", UPDATE)).startsWith("202");
            assertThat(next(stream)).contains("ACKNOWLEDGED", "046cL45vQai2miMVV4rk7g==");
            assertThat(agent.get("/state").body())
                    .contains("\"executors\":[{\"id\":\"e\"", "TASK_RUNNING")
                    .doesNotContain(token);
            assertThat(agent.call("{\"type\":\"GET_STATE\"}").body()).contains("CUSTOM");
            try (var newer = RunningAgent.HTTP
                    .send(request("f", "'type':'SUBSCRIBE','subscribe':{}"), HttpResponse.BodyHandlers.ofInputStream())
                    .body()) {
                assertThat(next(newer)).contains("SUBSCRIBED");
                assertThat(next(stream)).contains("\"type\":\"ERROR\"", "newer subscription");
            }
        }
    }

    @Test
    void shouldKeepASeparatePortAcrossRestartsAndRequireATokenIfConfigured(@TempDir Path data) throws Exception {
        var info = new AgentInfo("h", "127.0.0.1", 1, Resources.NONE, new TreeMap<>(), "0.1");
        var endpoints = new HashSet<String>();
        for (int run = 0; run < 2; run++) {
            var vertx = Vertx.vertx();
            try (var http = HttpClient.newHttpClient()) {
                var api = new ExecutorApi(
                        vertx, new ExecutorApi.Config(info, data.resolve("key"), true), agent::image, input -> true);
                var endpoint = ExecutorEndpoint.separate(vertx, api.mount(Router.router(vertx)), data.resolve("port"));
                endpoints.add(endpoint);
                var request = HttpRequest.newBuilder(URI.create("http://" + endpoint + "/api/v1/executor"))
                        .build();
                assertThat(http.send(request, HttpResponse.BodyHandlers.discarding())
                                .statusCode())
                        .isEqualTo(401);
            } finally {
                vertx.close().toCompletionStage().toCompletableFuture().get();
            }
        }
        assertThat(endpoints).hasSize(1);
    }

    private static String next(InputStream stream) throws IOException {
        int length = 0;
        for (int digit = stream.read(); digit >= '0'; digit = stream.read()) {
            length = length * 10 + digit - '0';
        }
        return new String(stream.readNBytes(length), StandardCharsets.UTF_8);
    }

    private String post(String framework, String call) throws Exception {
        var response = RunningAgent.HTTP.send(request(framework, call), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    private HttpRequest request(String framework, String call) {
        var body = "{'framework_id':{'value':'%s'},'executor_id':{'value':'e'},%s}".formatted(framework, call);
        return HttpRequest.newBuilder(agent.uri("/api/v1/executor"))
                .headers("content-type", "application/json", "authorization", "Bearer " + token)
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
    }

    @Test
    @Tag("root")
    void shouldAcceptACallWithoutATokenOnlyFromTheExecutorsUser() throws Exception {
        var sandbox = Path.of(
                agent.image().executors().values().iterator().next().container().sandbox());
        var uri = agent.uri("/api/v1/executor");
        var body = "{'framework_id':{'value':'f'},'executor_id':{'value':'e'},%s}".formatted(HEARTBEAT);
        String[] post = {"-H", "Content-Type: application/json", "-d", body.replace('\'', '"')};
        assertThat(OtherUser.curl(uri, post)).startsWith("401");

        Files.setAttribute(Files.createDirectories(sandbox), "unix:uid", OtherUser.UID);

        assertThat(OtherUser.curl(uri, post)).isEqualTo("403 Executor is not subscribed");
    }
}
