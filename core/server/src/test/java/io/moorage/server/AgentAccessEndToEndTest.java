package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import io.moorage.cli.client.Json;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.OtherUser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The master's tokens at the port of an agent, where both are asked who comes. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the keeper of process tasks is Linux' own")
@Tag("gate")
class AgentAccessEndToEndTest {
    private final HttpClient client = HttpClient.newHttpClient();
    private LocalCluster up;
    private Terminal terminal;

    @BeforeEach
    void prepare() throws IOException {
        up = new LocalCluster("batch");
        terminal = Terminal.at(up);
    }

    @AfterEach
    void end() throws IOException {
        up.close();
    }

    private HttpResponse<String> get(int port, String path, String token) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d%s".formatted(port, path)));
        if (!token.isEmpty()) {
            request.header("authorization", "Bearer " + token);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private String token(String name, String... options) {
        var created = terminal.run(
                InstantSource.system(),
                Stream.concat(Stream.of("token", "create", name), Stream.of(options))
                        .toArray(String[]::new));
        assertThat(created.errors()).isEmpty();
        return created.output().strip();
    }

    @Test
    void shouldShowEachCallerWhatTheMasterWould() throws Exception {
        // given
        up.start("--authenticate", "--runtime", "process");
        assertThat(terminal.run(InstantSource.system(), "token", "create", "me", "--admin", "--save")
                        .errors())
                .isEmpty();
        var ann = token("ann", "--admin");
        var job = Files.writeString(
                up.home().resolve("nap.json"),
                "{\"id\":\"nap\",\"command\":\"echo here; exec sleep 600\",\"array\":1,\"cpus\":0.1,\"mem\":32}");
        assertThat(terminal.run("run", job.toString(), "--detach").errors()).isEmpty();
        var master = terminal.master().bearing(ann);
        up.await("it runs", () -> master.get("/tasks").json().toString().contains("TASK_RUNNING"));
        var bob = token("bob", "--role", "other");
        int port = master.get("/moorage/v1/state")
                .json()
                .path("agents")
                .path(0)
                .path("port")
                .asInt();

        // when, then
        assertThat(get(port, "/health", "").statusCode()).isEqualTo(200);
        assertThat(get(port, "/state", "").statusCode()).isEqualTo(401);
        assertThat(get(port, "/state", "no" + ann).statusCode()).isEqualTo(401);
        var all = get(port, "/state", ann);
        assertThat(all.statusCode()).as(all.body()).isEqualTo(200);
        var task = Json.read(all.body()).at("/frameworks/0/executors/0/tasks/0");
        assertThat(task.path("id").asText()).startsWith("nap");
        var none = get(port, "/state", bob);
        assertThat(none.statusCode()).isEqualTo(200);
        assertThat(Json.read(none.body()).path("frameworks")).isEmpty();

        // and reservations and volumes are visible only within their role
        var agent = master.get("/moorage/v1/state").json().at("/agents/0/id").asText();
        assertThat(terminal.run("reserve", agent, "red", "disk:64").errors()).isEmpty();
        assertThat(terminal.run("volume", "create", agent, "red", "ledger", "--size", "32", "--path", "data")
                        .errors())
                .isEmpty();
        var red = token("rita", "--role", "red");
        up.await("the agent has the volume", () -> master.get("/slaves").text().contains("ledger"));
        assertThat(get(port, "/state", red).body()).contains("ledger");
        assertThat(get(port, "/state", bob).body()).doesNotContain("ledger", "\"red\"", "\"flags\"");

        // and
        var file = "/files/read?offset=0&length=100&path=/frameworks/%s/executors/%s/runs/latest/stdout"
                .formatted(task.path("framework_id").asText(), task.path("id").asText());
        assertThat(get(port, file, ann).body()).contains("here");
        assertThat(get(port, file, bob).statusCode()).isEqualTo(403);
    }

    @Test
    @Tag("root")
    void shouldLendTheOwnersIdentityToNobodyWithoutASecret() throws Exception {
        // given
        int behindSudo = OtherUser.UID + 1;
        up.withVariable("SUDO_UID", Integer.toString(behindSudo)).start("--runtime", "process");
        var master = terminal.master();
        var state = master.address().url() + "/state";
        var job = Files.writeString(
                up.home().resolve("nap.json"),
                "{\"id\":\"nap\",\"command\":\"exec sleep 600\",\"array\":1,\"cpus\":0.1,\"mem\":32}");
        assertThat(terminal.run("run", job.toString(), "--detach").errors()).isEmpty();
        up.await("it runs", () -> master.get("/tasks").json().toString().contains("TASK_RUNNING"));
        int port = master.get("/moorage/v1/state").json().at("/agents/0/port").asInt();
        var agent = URI.create("http://127.0.0.1:" + port);
        var own = get(port, "/state", "");
        var container =
                Json.read(own.body()).at("/frameworks/0/executors/0/container").asText();
        var exec = """
                {"type":"LAUNCH_NESTED_CONTAINER","launch_nested_container":{"command":{"value":"true"},
                 "container_id":{"value":"c","parent":{"value":"%s"}}}}""".formatted(container);

        // then: the agent's port
        assertThat(own.statusCode()).isEqualTo(200);
        assertThat(get(port, "/state", "wrong").statusCode()).isEqualTo(401);
        assertThat(OtherUser.curl(agent.resolve("/state"))).startsWith("401");
        assertThat(OtherUser.curl(agent.resolve("/state"), "-u", "any:password"))
                .startsWith("401");
        assertThat(OtherUser.curl(agent.resolve("/state"), "--oauth2-bearer", token("ann", "--admin")))
                .startsWith("200");
        assertThat(OtherUser.curl(agent.resolve("/api/v1"), "-H", "Content-Type: application/json", "-d", exec))
                .startsWith("401");
        var owners = HttpRequest.newBuilder(agent.resolve("/api/v1"))
                .header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(exec));
        assertThat(client.send(owners.build(), BodyHandlers.ofString()).statusCode())
                .isEqualTo(200);

        // and the user who ran sudo
        assertThat(OtherUser.curlAs(behindSudo, URI.create(state))).startsWith("200");
        assertThat(OtherUser.curlAs(behindSudo, agent.resolve("/state"))).startsWith("200");

        // and the fetcher
        Files.writeString(job, """
                {"id":"get","command":"true","array":1,"cpus":0.1,"mem":32,"fetch":[{"uri":"%s"}]}""".formatted(state));
        assertThat(terminal.run("run", job.toString(), "--detach").errors()).isEmpty();
        up.await(
                "the download is refused",
                () -> master.get("/moorage/v1/batch/get").text().contains("returned status 401"));
    }
}
