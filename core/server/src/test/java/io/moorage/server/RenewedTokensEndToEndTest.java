package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskToken;
import io.moorage.cli.Terminal;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.MasterSearch;
import io.moorage.testing.Await;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Real tasks, a proxy and {@code moor token keep} outlive their tokens, with TLS. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Timeout(600)
class RenewedTokensEndToEndTest {
    private static final String MASTERS = "/moorage/v1/masters";
    private static final String COPY =
            "cd $MESOS_SANDBOX; while sleep 1; do cat $MOOR_TOKEN_FILE >new && mv new copy; done";

    private final LocalCluster up = new LocalCluster("marathon-like", "batch");
    private final Path home = up.home();
    private final String image = "moorage-test/tokens:" + UUID.randomUUID();
    private final List<MoorProcess> programs = new ArrayList<>();
    private Map<String, String> team = Map.of();
    private MasterClient operator;

    RenewedTokensEndToEndTest() throws IOException {}

    @BeforeEach
    void start() throws Exception {
        shell(
                "chmod 755 . && mkdir bin && cp /bin/busybox bin && bin/busybox --install bin && tar c bin | docker import - "
                        + image);
        moor(Map.of(), "cluster init");
        up.start(
                "--cluster-secret",
                home.resolve(".moor/cluster.secret").toString(),
                "--renewed-token-ttl",
                "10s",
                "--protect-services=false");
        moor(Map.of(), "token create admin --admin --save");
        operator = client(home, Map.of());
        team = Map.of(
                "MOOR_TOKEN", moor(Map.of(), "token create ann --role red").strip());
    }

    @AfterEach
    void stop() throws Exception {
        programs.forEach(MoorProcess::killHard);
        try {
            up.close();
        } finally {
            new ProcessBuilder("docker", "rmi", image).start().waitFor();
        }
    }

    @Test
    void shouldRenewThroughARestartAndRevokeAtTheEnd() throws Exception {
        // given
        int port = Ports.free();
        var kept = Files.createFile(home.resolve("kept"));
        shell("chmod 640 kept && chown 1234:1234 kept");
        var keeper = program("monitoring", "token keep --to " + kept);
        var proxy = program("ingress", "proxy --service-ports none --http 127.0.0.1:" + port);
        run(team, "kind: job\nid: writer\ntoken: write\ncommand: " + COPY);
        run(team, "kind: service\nid: reader\ntoken: read\nimage: %s\ncommand: %s".formatted(image, COPY));
        var writer = copyOf("writer");
        var reader = copyOf("reader");
        var inTask = new HashMap<String, String>();
        TaskToken.VARIABLES.forEach((name, file) -> inTask.put(
                name, writer.resolveSibling(TaskToken.DIRECTORY).resolve(file).toString()));
        var client = client(home.resolve("empty"), inTask);
        up.await("a kept token", () -> Files.size(kept) > 0);
        var files = List.of(kept, writer, reader);

        // then
        assertThat(bearing(reader).get("/v2/apps").text()).contains("/reader");
        assertThat(bearing(reader).delete("/v2/apps/reader").status()).isEqualTo(403);
        assertThat(bearing(kept).get("/metrics").text()).contains("moorage_leads");
        var target = bearing(kept)
                .get("/moorage/v1/discovery/prometheus")
                .json()
                .at("/0/targets/0")
                .asText();
        var agent = new MasterClient(MasterAddress.parse(target, "test"), "test").bearing(Files.readString(kept));
        assertThat(agent.get("/metrics").status()).isEqualTo(200);
        assertThat(agent.get("/state").status()).isEqualTo(403);
        assertThat(bearing(kept).get("/v2/apps").status()).isEqualTo(403);
        assertThat(new Terminal(home.resolve("empty"), inTask)
                        .run(InstantSource.system(), "token", "create", "more", "--admin")
                        .errors())
                .contains("'task:red' is not authorized");

        // when
        var first = bearing(writer);
        up.kill();
        up.startAgain();
        up.await("the first token expires", () -> first.get(MASTERS).status() == 401);
        for (var file : files) {
            up.await("a new token in " + file, () -> bearing(file).get(MASTERS).ok());
        }
        var second = bearing(writer);
        run(
                Map.of(),
                "kind: service\nid: web\nrole: blue\nport: 8080\nroutes: [localhost]\ncommand: echo hello >index.html; exec busybox httpd -f -p 127.0.0.1:$PORT");

        // then
        up.await("the second token expires", () -> {
            for (var file : files) {
                assertThat(bearing(file).get(MASTERS).status()).as("%s", file).isEqualTo(200);
            }
            assertThat(client.get("/v2/apps").text()).contains("/reader").doesNotContain("/web");
            return second.get(MASTERS).status() == 401;
        });
        up.await(
                "the new route",
                () -> new MasterClient(MasterAddress.parse("localhost:" + port, "test"), "test")
                        .get("/")
                        .text()
                        .contains("hello"));
        assertThat(Files.getAttribute(kept, "unix:uid")).isEqualTo(1234);
        assertThat(Files.getPosixFilePermissions(kept)).isEqualTo(PosixFilePermissions.fromString("rw-r-----"));

        // when
        keeper.stop();
        assertThat(bearing(kept).get(MASTERS).status()).isEqualTo(401);
        proxy.stop();
        var last = List.of(Files.readString(writer), Files.readString(reader));
        up.await(
                "fresh tokens",
                () -> !last.contains(Files.readString(writer)) && !last.contains(Files.readString(reader)));
        var ofWriter = bearing(writer);
        var ofReader = bearing(reader);
        assertThat(client.delete("/v2/apps/reader").status()).isEqualTo(200);
        up.await("the task ends", () -> ofReader.get(MASTERS).status() == 401);

        // then
        assertThat(ofWriter.get(MASTERS).status())
                .as("a token of the same age has not expired")
                .isEqualTo(200);
        assertThat(Files.readAllLines(up.data().resolve("master/audit.log")))
                .anyMatch(line -> line.matches(".*task:red.*\"task\":\"[^\"]*writer.*DELETE.*"))
                .filteredOn(line -> line.contains("/credentials/sessions/"))
                .as("two starts and two ends")
                .hasSize(4);
    }

    private MoorProcess program(String scope, String arguments) throws IOException {
        var file = Files.writeString(
                home.resolve(scope), moor(Map.of(), "token create %s --renewing %s".formatted(scope, scope)));
        programs.add(new MoorProcess(home, scope, (arguments + " --credential " + file).split(" ", -1)));
        return programs.getLast();
    }

    private void run(Map<String, String> user, String fields) throws IOException {
        moor(
                user,
                "run --detach "
                        + Files.writeString(home.resolve("work.yaml"), "moorage: 1\nstopTimeout: 1s\n" + fields));
    }

    /** Returns the file into which a task copies the token that it sees. */
    private Path copyOf(String task) {
        return Await.retryingOn(NoSuchElementException.class, UncheckedIOException.class)
                .untilPresent(
                        "a token in " + task,
                        () -> Optional.of(up.sandbox(task).resolve("copy")).filter(Files::exists));
    }

    private MasterClient bearing(Path file) throws IOException {
        return operator.bearing(Files.readString(file));
    }

    private static MasterClient client(Path directory, Map<String, String> variables) {
        return MasterSearch.find(
                Optional.empty(),
                new Invocation(System.out, System.err, variables, directory, InstantSource.system(), List.of()));
    }

    private String moor(Map<String, String> variables, String line) {
        var result = new Terminal(home, variables).run(InstantSource.system(), line.split(" ", -1));
        assertThat(result.exitCode()).as(result.errors()).isZero();
        return result.output();
    }

    private void shell(String script) throws Exception {
        assertThat(new ProcessBuilder("sh", "-c", script)
                        .directory(home.toFile())
                        .start()
                        .waitFor())
                .as(script)
                .isZero();
    }
}
