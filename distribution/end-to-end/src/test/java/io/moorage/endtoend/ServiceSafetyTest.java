package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.moorage.testing.Await;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What keeps a service's requests, instances and data, through the CLI on one real cluster. */
@Tag("gate")
@Tag("root")
class ServiceSafetyTest {
    private static final String SERVER = """
            import http.server, os, time
            class Slow(http.server.BaseHTTPRequestHandler):
                def do_GET(self):
                    time.sleep(0.5)
                    self.send_response(204)
                    self.end_headers()
            http.server.ThreadingHTTPServer((os.environ["MOORAGE_HOST_IP"], int(os.environ["PORT0"])), Slow).serve_forever()
            """;

    private static final String CLIENT = """
            import http.client, random, sys, threading
            def call(way, address):
                while True:
                    try:
                        connection = http.client.HTTPConnection(address())
                        connection.request("GET", "/")
                        result = connection.getresponse().status
                        connection.close()
                    except Exception as error:
                        result = repr(error)
                    with open(sys.argv[1], "a") as results:
                        results.write(f"{way} {result}\\n")
            for _ in range(3):
                threading.Thread(target=call, args=("name", lambda: "web.moorage:8080")).start()
                threading.Thread(target=call, args=("file", lambda: random.choice(open("peers").read().split()))).start()
            """;

    private static Path home;
    private static LocalCluster cluster;
    private static InProcessMoor moor;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        assumeTrue(ProcessHandle.current().info().user().equals(Optional.of("root")), "Service names require root.");
        home = directory;
        cluster = new LocalCluster("marathon-like", "batch")
                .start("--runtime=process", "--resources=cpus:8;mem:4096;disk:1000");
        moor = new InProcessMoor(home, Map.of("MOOR_MASTER", cluster.url(), "MOOR_WATCH", "0s"));
    }

    @AfterAll
    static void stop() throws IOException {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void shouldLoseNoRequestThroughANameOrATemplateInARollingUpdate() throws IOException {
        var results = Files.createFile(home.resolve("results"));
        run("""
                {"id": "/web", "cmd": "exec python3 %s", "cpus": 0.1, "mem": 64, "instances": 2,
                 "portDefinitions": [{"labels": {"VIP_0": "web:8080"}}],
                 "healthChecks": [{"protocol": "MESOS_TCP", "intervalSeconds": 1, "timeoutSeconds": 1, "delaySeconds": 0}]}
                """.formatted(Files.writeString(home.resolve("server.py"), SERVER)));
        run("""
                {"id": "/client", "cmd": "exec python3 %s %s", "cpus": 0.1, "mem": 64,
                 "files": {"peers": "{{range /web}}{{.host}}:{{.port}} {{end}}"}}
                """.formatted(Files.writeString(home.resolve("client.py"), CLIENT), results));
        cluster.await("both ways work", () -> Files.readAllLines(results).containsAll(List.of("name 204", "file 204")));
        int before = Files.readAllLines(results).size();

        moor.output("restart /web");
        moor.output("restart /web");

        assertThat(Files.readAllLines(results).stream().skip(before)).containsOnly("name 204", "file 204");
        moor.output("rm /client");
        moor.output("rm /web");
    }

    @Test
    void shouldKeepMostInstancesWhileAllFailTheirCheckOrTheirAgentIsDrained() throws IOException {
        var paused = home.resolve("paused");
        run("""
                {"id": "/shop", "cmd": "exec sleep 600", "cpus": 0.1, "mem": 16, "instances": 4, "healthChecks": [{"protocol": "COMMAND",
                 "command": {"value": "test ! -e %s"}, "intervalSeconds": 1, "timeoutSeconds": 20, "delaySeconds": 0, "maxConsecutiveFailures": 4}]}
                """.formatted(paused));
        var original = cluster.services().awaitRunning("shop", 4);

        Files.createFile(paused);
        cluster.await(
                "three instances are far beyond their limit",
                () -> cluster.services().app("shop").findValues("consecutiveFailures").stream()
                                .filter(count -> count.asInt() >= 7)
                                .count()
                        >= 3);
        Files.delete(paused);
        awaitHealthy(4);
        // A second one can fail a last check after the first replacement has passed.
        assertThat(cluster.services().awaitRunning("shop", 4))
                .filteredOn(original::contains)
                .hasSizeBetween(2, 3);

        var agent = cluster.services().awaitTask("shop", "").path("slaveId").asText();
        assertThat(moor.run("drain %s --timeout 12".formatted(agent)).exitCode())
                .isNotZero();
        awaitHealthy(3);
        assertThat(moor.output("explain /shop --details")).contains("until the drain's deadline");
        moor.output("drain %s --deadline 3s".formatted(agent));
        awaitHealthy(0);
        moor.output("reactivate " + agent);
        moor.output("rm /shop");
    }

    @Test
    void shouldReplaceAPodWhoseSecretChangesWhileItsInitContainerRuns() throws IOException {
        var seen = Files.createFile(home.resolve("seen"));
        cluster.api().put("/moorage/v1/secrets/pw", "{\"value\": \"old\"}");
        Files.writeString(home.resolve("definition.json"), """
                {"id": "/pod", "secrets": {"pw": {"source": "pw", "onChange": "restart"}}, "containers": [
                  {"name": "prepare", "kind": "init", "resources": {"cpus": 0.1, "mem": 16}, "environment": {"PW": {"secret": "pw"}},
                   "exec": {"command": {"shell": "echo $PW >> %s; until grep -q go %1$s.go; do sleep 0.1; done"}}},
                  {"name": "main", "resources": {"cpus": 0.1, "mem": 16},
                   "exec": {"command": {"shell": "cat .init-secrets >> %1$s; exec sleep 600"}}}]}
                """.formatted(seen));

        moor.output("run ~/definition.json --detach");
        cluster.await(
                "the init container has the value", () -> Files.readString(seen).contains("old"));

        cluster.api().put("/moorage/v1/secrets/pw", "{\"value\": \"new\"}");
        Files.writeString(home.resolve("seen.go"), "go");

        Await.atMost(Duration.ofMinutes(2))
                .until(
                        "the init container runs again",
                        () -> Files.readString(seen).contains("new"));
        assertThat(seen).hasContent("old\nnew\n");
        moor.output("rm /pod");
    }

    @Test
    void shouldNameTheKeptVolumeOfAnAppThatIsCreatedAgain() throws IOException {
        run("""
                {"id": "/db", "cmd": "exec sleep 600", "cpus": 0.1, "mem": 16, "files": ["notes.txt"],
                 "container": {"volumes": [{"containerPath": "data", "mode": "RW", "persistent": {"size": 600}}]}}""");
        moor.output("rm /db");
        cluster.await(
                "the removal ends",
                () -> cluster.api().require("/v2/deployments").isEmpty());

        assertThat(moor.outputAndWarnings("run ~/definition.json --detach"))
                .contains("starts with empty volumes", "moor volume restore /db", "'files' is ignored");

        Await.atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        "the cause is the volume",
                        () -> assertThat(moor.run("explain /db").text())
                                .contains("kept volume of 'db' holds 600 MiB")
                                .doesNotContain("Add capacity"));
        moor.output("volume restore /db");
        cluster.services().awaitRunning("db", 1);
        moor.output("rm /db --purge --yes");
    }

    @Test
    void shouldShowAJobsMountToTheHostOnlyWithoutServiceNames() throws Exception {
        var point = Files.createDirectory(home.resolve("point"));
        run("{\"id\": \"/any\", \"cmd\": \"true\", \"instances\": 0}");
        var job = """
                {"kind": "batch", "id": "%s", "env": {%s}, "command": "mount -t tmpfs none %s && mkdir %3$s/inside"}""";

        run(job.formatted("private", "", point));
        cluster.await(
                "the job has succeeded",
                () -> cluster.api()
                        .get("/moorage/v1/batch/private")
                        .path("state")
                        .asText()
                        .equals("succeeded"));
        assertThat(point).isEmptyDirectory();
        run(job.formatted("shared", "\"MOORAGE_SERVICE_NAMES\": \"false\"", point));

        cluster.await("the host sees the job's file", () -> Files.exists(point.resolve("inside")));
        assertThat(new ProcessBuilder("umount", point.toString()).start().waitFor())
                .isZero();
    }

    private static void awaitHealthy(int count) {
        cluster.await(
                count + " instances are healthy",
                () -> cluster.services().app("shop").path("tasksHealthy").asInt() == count);
    }

    private static void run(String definition) throws IOException {
        Files.writeString(home.resolve("definition.json"), definition);
        moor.output("run ~/definition.json");
    }
}
