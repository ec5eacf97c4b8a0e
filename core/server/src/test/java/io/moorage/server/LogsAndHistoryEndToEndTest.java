package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.Terminal;
import io.moorage.cli.client.Json;
import io.moorage.codec.DiskFiles;
import io.moorage.testing.LiveFiles;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A tenant reads the logs, outputs and history of past tasks. */
@Tag("gate")
@Timeout(180)
class LogsAndHistoryEndToEndTest {
    private static LocalCluster up;
    private static Path mount;
    private static TokenHolder operator;
    private static TokenHolder tenant;
    private static TokenHolder other;

    @BeforeAll
    static void start() throws IOException {
        up = new LocalCluster("batch", "marathon-like", "chronos-like");
        Files.copy(
                Path.of("../../plugins/directory-store/target/directory.zip"),
                Files.createDirectories(up.data().resolve("master/stores")).resolve("directory.zip"));
        Files.setPosixFilePermissions(up.home(), PosixFilePermissions.fromString("rwxr-xr-x"));
        mount = Files.createDirectory(up.home().resolve("mount"));
        up.start(
                "--authenticate", "--runtime=process", "--archive=" + mount.resolve("archive"), "--task-log-max=256KB");
        TokenHolder.create(up, "cleanup --admin --save");
        operator = TokenHolder.create(up, "operator --admin");
        tenant = TokenHolder.create(up, "ann --role red");
        other = TokenHolder.create(up, "bob --role blue");
        // Started here, because a task has metrics only after 10 seconds.
        run(
                "{\"id\": \"measured\", \"cpus\": 0.1, \"mem\": 32, \"instances\": 2, \"cmd\": \"echo ready; exec sleep 600\"}");
    }

    @AfterAll
    static void stop() throws IOException {
        up.close();
    }

    @Test
    void shouldServeAFailedJobAfterItsSandboxAndItsMasterAreGone() throws Exception {
        assertThat(tenant.send("PUT /moorage/v1/secrets/pw?role=red {'value': 'sesame'}"))
                .startsWith("20");
        var failed = run("""
                {"kind": "batch", "id": "train", "cpus": 0.1, "mem": 32, "outputs": ["out", "password"], "constraints": [["hostname", "UNLIKE", "none"]],
                 "secrets": {"pw": {"source": "pw"}}, "files": {"password": "{{secret pw}}"},
                 "tasks": ["mkdir out; echo 0.93 > out/score; ln -s ../password out/link; echo started; sleep 3; echo Traceback >&2; sleep 3; date +%s%3N > out/time; echo done; exit 3"]}""");
        assertThat(failed.errors()).contains("Last lines of stderr", "Traceback");
        var task = stored("train");
        var id = task.path("id").asText();
        assertThat(task.at("/request/constraints").toString()).isEqualTo("[\"hostname:UNLIKE:none\"]");
        assertThat(task.at("/request/submittedAt").asText()).isNotEmpty();
        assertThat(moor("describe", "train")).contains("Traceback");

        moor("rm", "train");
        up.kill();
        DiskFiles.deleteTree(up.sandbox(id));
        up.startAgain();

        assertThat(moor("ps", "--history", "train", "--since", "1h", "--failed"))
                .contains(id, "failed", "red");
        assertThat(moor("ps", "--history", "batch:train", "--csv").lines())
                .hasSize(2)
                .last()
                .asString()
                .contains(",\"failed\",3,");
        assertThat(moor("describe", id)).contains("batch:train", "stored", "Traceback");
        assertThat(moor("logs", "train", "--stderr")).isEqualTo("Traceback\n");
        assertThat(moor("logs", id, "--all-streams")).isEqualTo("started\nTraceback\ndone\n");
        var beforeDone = Instant.ofEpochMilli(
                Long.parseLong(moor("files", id, "out/time").strip()));
        assertThat(moor("logs", "train", "--since", beforeDone.toString())).isEqualTo("done\n");
        var timed = moor("logs", id, "-a", "--timestamps");
        assertThat(timed).matches("2\\S+ started\n2\\S+ Traceback\n2\\S+ done\n");
        assertThat(Instant.parse(timed.substring(0, timed.indexOf('Z') + 1))).isBefore(beforeDone);
        assertThat(moor("logs", id, "--grep", ".", "-t")).isEqualTo(timed);
        assertThat(moor("logs", "train", "--grep", "traceback", "-i")).isEqualTo(id + " | Traceback\n");
        assertThat(other.send("GET /moorage/v1/logs?pattern=.&task=" + id))
                .startsWith("200")
                .doesNotContain("train", "Traceback");
        moor("files", id, "out", "--to", up.home().toString());
        assertThat(up.home().resolve("out/score")).hasContent("0.93");
        try (var objects = LiveFiles.walk(mount)) {
            for (var object : objects.filter(Files::isRegularFile).toList()) {
                assertThat(LiveFiles.read(object)).doesNotContain("sesame");
            }
        }

        assertThat(other.moor("ps", "--history").output()).doesNotContain("train");
        assertThat(other.moor("logs", id).errors()).contains("not found");
        assertThat(other.send("GET /moorage/v1/tasks/%s/%s/file?path=stderr"
                        .formatted(task.path("frameworkId").asText(), id)))
                .startsWith("403");
    }

    @Test
    void shouldLeadToTheCrashedInstanceOfABrokenRelease() throws Exception {
        var service = """
                {"id": "flaky", "cpus": 0.1, "mem": 32, "backoffSeconds": 0.2, "cmd": "%s",
                 "healthChecks": [{"protocol": "COMMAND", "command": {"value": "test -s stdout"}, "intervalSeconds": 2, "timeoutSeconds": 1, "maxConsecutiveFailures": 0}]}""";
        assertThat(run(service.formatted("echo healthy; exec sleep 600")).exitCode())
                .isZero();

        var broken = run(service.formatted("echo Traceback >&2; exit 1"));

        assertThat(broken.errors()).contains("Last lines of stderr", "Traceback");
        var shortId = Pattern.compile("stderr from (flaky\\.\\p{XDigit}{8}):")
                .matcher(broken.errors())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        assertThat(moor("logs", shortId, "--stderr")).isEqualTo("Traceback\n");
        assertThat(moor("files", shortId)).contains("stderr");
        assertThat(moor("describe", shortId)).contains("failed", "service:/flaky");
        assertThat(moor("logs", "flaky", "--since", "1h", "--all-streams"))
                .contains("| healthy", shortId + " | Traceback");
        up.await(
                "the last exit is a crash",
                () -> moor("logs", "flaky", "--previous", "--stderr").equals("Traceback\n"));
        assertThat(moor("logs", "flaky", "--grep", "healthy|Trace"))
                .containsOnlyOnce("| healthy")
                .containsOnlyOnce(shortId + " | Traceback");
        moor("rm", "flaky");
    }

    @Test
    void shouldKeepAWholeLogAndReportTheProblemWhileTheStoreIsDown() throws Exception {
        var lines =
                IntStream.rangeClosed(1, 300_000).mapToObj(line -> line + "\n").collect(Collectors.joining());
        var away = Files.move(mount, mount.resolveSibling("away"));
        try {
            assertThat(run("""
                    {"kind": "batch", "id": "chatty", "cpus": 0.1, "mem": 32, "tasks": ["seq 300000"]}""").exitCode()).isZero();
            up.await(
                    "the problem shows",
                    () -> operator.send("GET /moorage/v1/lists/problems").contains("Uploads to the archive fail"));
            assertThat(tenant.send("GET /moorage/v1/lists/problems"))
                    .contains("The store or the task history")
                    .doesNotContain(mount.toString());
            assertThat(moor("logs", "chatty")).isEqualTo(lines);
        } finally {
            Files.move(away, mount);
        }

        var log = up.sandbox(stored("chatty").path("id").asText()).resolve("stdout");
        up.await("the agent trims the log", () -> Files.readAllBytes(log)[0] == 0);
        assertThat(moor("logs", "chatty")).isEqualTo(lines);
        assertThat(moor("logs", "chatty", "--grep", "00$", "-t").lines())
                .hasSize(3_000)
                .doesNotHaveDuplicates()
                .allMatch(line -> line.startsWith("2"));
        assertThat(tenant.moor("logs", "chatty", "--grep", ".").errors()).contains("stopped after 10000 matches");
        assertThat(tenant.moor("logs", "chatty", "--grep", "(").errors()).contains("missing closing )");
    }

    @Test
    void shouldSearchTheIndexesOfAScheduledJob() throws Exception {
        var created = run("""
        {"moorage": 1, "kind": "job", "id": "sweep", "schedule": "0 3 1 1 *", "array": 2, "reuse": true, "command": "echo index $MOORAGE_INDEX"}""");
        assertThat(created.exitCode()).as("%s", created).isZero();
        assertThat(tenant.send("PUT /v1/scheduler/job/sweep")).startsWith("20");

        up.await(
                "both are found",
                () -> tenant.moor("logs", "sweep", "--grep", "index")
                                .output()
                                .lines()
                                .count()
                        == 2);

        assertThat(moor("logs", "sweep", "--grep", "index 1", "-t")).matches("- \\S+\\[1] \\| index 1\n");
    }

    @Test
    void shouldShowATeamOnlyTheMetricsOfItsOwnTasks() throws Exception {
        up.await(
                "both tasks have series",
                () -> moor("metrics", "measured")
                                .lines()
                                .filter(line -> line.startsWith("moorage_task_memory_rss_bytes{"))
                                .count()
                        == 2);
        assertThat(other.send("PUT /v2/apps/beside {'cmd': 'exec sleep 600', 'cpus': 0.1, 'mem': 32}"))
                .startsWith("20");
        var scrape = "GET /moorage/v1/metrics/tasks";
        up.await("the other team uses the agent", () -> other.send(scrape).contains("moorage_task_metrics_up"));

        assertThat(other.send(scrape)).contains("} 1.0").doesNotContain("measured", "moorage_agent_", "jvm_");
        assertThat(other.send(scrape + "?role=red")).isEqualTo("200 ");
        assertThat(operator.send(scrape)).contains("workload=\"/measured\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "PUT /v2/apps/stray | {'id':'stray','cmd':'true','instances':0,%s}",
                "POST /v1/scheduler/iso8601 | {'name':'stray-job','command':'true','schedule':'R/2999-01-01T00:00:00Z/P1D',%s}"
            })
    void shouldRejectAnUngrantedDestinationOnlyFromItsOwnClients(String route, String definition) throws Exception {
        var body = definition.formatted("'notify':{'url':'https://hooks.example/a'}");

        assertThat(run(body.replace('\'', '"')).errors()).contains("'notify'");
        assertThat(tenant.send(route + " " + body)).startsWith("20");
    }

    @Test
    void shouldFindTheFailedContainerOfAPodInTheArchive() throws Exception {
        run("""
                {"kind": "pod", "id": "/pair", "scheduling": {"backoff": {"backoff": 600}}, "containers": [
                 {"name": "bad", "resources": {"cpus": 0.1, "mem": 32}, "exec": {"command": {"shell": "sleep 1; echo broken; exit 1"}}},
                 {"name": "good", "resources": {"cpus": 0.1, "mem": 32}, "exec": {"command": {"shell": "echo fine; exec sleep 600"}}}]}""", "--detach");
        up.await(
                "both are archived",
                () -> moor("ps", "--history", "pod:/pair", "--csv")
                                .lines()
                                .filter(line -> line.endsWith("\"stored\""))
                                .count()
                        >= 2);
        assertThat(moor("describe", "pod:/pair")).contains("Last lines of stdout", "broken");
        assertThat(moor("logs", "pod:/pair", "--previous")).contains(".bad | broken");
        moor("rm", "pod:/pair");

        var id = Json.read(moor("ps", "--history", "pair", "--failed", "-o", "json"))
                .at("/tasks/0/id")
                .asText();
        DiskFiles.deleteTree(up.sandbox(id.substring(0, id.indexOf(".bad."))));

        assertThat(moor("logs", id)).isEqualTo("broken\n");
    }

    private static JsonNode stored(String workload) {
        return up.awaitPresent(
                "the task is archived",
                () -> Optional.of(Json.read(moor("ps", "--history", workload, "-o", "json"))
                                .at("/tasks/0"))
                        .filter(task -> task.path("archive").asText().equals("stored")));
    }

    private static Terminal.Result run(String definition, String... flags) throws IOException {
        var file = Files.writeString(up.home().resolve("definition.json"), definition);
        return tenant.moor(Stream.concat(Stream.of("run", file.toString()), Stream.of(flags))
                .toArray(String[]::new));
    }

    private static String moor(String... arguments) {
        var result = tenant.moor(arguments);
        assertThat(result.exitCode()).as("%s", result).isZero();
        return result.output();
    }
}
