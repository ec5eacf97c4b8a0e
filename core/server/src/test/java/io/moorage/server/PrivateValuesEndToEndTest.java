package io.moorage.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import io.moorage.cli.client.Json;
import io.moorage.testing.Await;
import io.moorage.testing.LiveFiles;
import io.moorage.testing.LocalCluster;
import io.moorage.wire.HiddenVariables;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Plants a marker in a cluster without a secret, and searches for it where it must not be. */
@Tag("gate")
@Timeout(240)
class PrivateValuesEndToEndTest {
    private static final String MARKER = "m4rk3r";

    /** The marker, also at each of the three offsets in Base64. */
    private static final Pattern ENCODED = Pattern.compile(MARKER + "|bTRyazNy|00cmszc|tNHJrM3");

    private static final String TASK = "\"cpus\": 0.1, \"mem\": \"32MiB\", \"env\": {\"PW\": \"" + MARKER + "\"}";
    private static final String WEB = """
            {"moorage": 1, "kind": "service", "id": "web", "command": "exec sleep 600", @}
            """.replace("@", TASK);
    private static final String WORKLOADS = "[" + WEB + "," + """
             {"moorage": 1, "kind": "job", "id": "once", "command": "true", @},
             {"moorage": 1, "kind": "job", "id": "nightly", "schedule": "0 3 * * *", "command": "true", @},
             {"moorage": 1, "kind": "workflow", "id": "flow", "steps": {"a": {"command": "true", @}}},
             {"moorage": 1, "kind": "engine", "id": "motor", "template": {"components": {"a": {"command": "exec sleep 600", @}}}}]
            """.replace("@", TASK);

    private LocalCluster up;
    private TokenHolder admin;

    @BeforeEach
    void create() throws IOException {
        up = new LocalCluster("batch", "marathon-like", "chronos-like", "engines", "applications");
    }

    @AfterEach
    void stop() throws IOException {
        up.close();
    }

    @Test
    void shouldShowNoValueOfAVariableToAReadOnlyToken() throws Exception {
        // given
        start();
        var reader = TokenHolder.create(up, "reader --read-only");
        var seen = new StringBuilder();
        try (var marathon = reader.stream("GET /v2/events").body();
                var own = reader.stream("GET /moorage/v1/events").body();
                var mesos = reader.stream("POST /api/v1 {'type':'SUBSCRIBE'}").body()) {
            moor("run", "--detach", write("all.json", WORKLOADS));
            moor("run", "--detach", "--force", write("web.json", WEB.replace(MARKER, MARKER + "2")));
            var nightly = """
                    {"moorage": 1, "kind": "job", "id": "nightly", "schedule": "0 4 * * *", "command": "true", @}""";
            moor("run", "--detach", write("nightly.json", nightly.replace("@", TASK.replace(MARKER, MARKER + "2"))));
            for (var request : List.of(
                    "POST /v2/pods {'id':'pod','environment':{'PW':'@'},'containers':[{'name':'a','environment':{'B':'@'},'exec':{'command':{'shell':'sleep 600'}},'resources':{'cpus':0.1,'mem':32}}]}",
                    "POST /scheduler/iso8601 {'name':'chronos','command':'true','schedule':'R1//P1D','cpus':0.1,'mem':32,'environmentVariables':[{'name':'PW','value':'@'}]}",
                    "POST /v2/apps {'id':'last','cmd':'sleep 600','cpus':0.1,'mem':32,'env':{'PW':'@'}}")) {
                assertThat(admin.send(request.replace("@", MARKER))).startsWith("20");
            }
            seen.append(TokenHolder.readUntil(marathon, "last.instance-"))
                    .append(TokenHolder.readUntil(own, "last.instance-"))
                    .append(TokenHolder.readUntil(mesos, "last.instance-"));
        }
        assertThat(seen).contains(HiddenVariables.PLACEHOLDER);

        // when
        var leaks = new ArrayList<>(excerpts("the event streams", seen));
        var hidden = new TreeSet<String>();
        for (var request : requests()) {
            var response = reader.send(request);
            leaks.addAll(excerpts(request, response));
            if (response.contains(HiddenVariables.PLACEHOLDER)) {
                hidden.add(request);
            }
        }

        // then
        assertThat(leaks).isEmpty();
        assertThat(hidden)
                .contains("GET /v2/apps/web", "GET /v2/pods", "GET /v1/scheduler/jobs")
                .anyMatch(request -> request.endsWith("/motor?view=definition"))
                .anyMatch(request -> request.endsWith("/web?view=versions"))
                .anyMatch(request -> request.endsWith("/nightly?view=diff"))
                .noneMatch(request -> request.endsWith("/service?view=fields"))
                .anyMatch(request -> request.endsWith("/flow?view=definition"));
        var agent = "http://127.0.0.1:" + admin.json("/moorage/v1/state").at("/agents/0/port");
        for (var request : List.of("GET /state", "GET /containers", "POST /api/v1 {'type':'GET_STATE'}")) {
            assertThat(reader.send(reader.request(request).uri(URI.create(agent + request.split(" ", -1)[1]))))
                    .doesNotContain(MARKER);
        }
        assertThat(reader.send("POST /moorage/v1/workloads/service/web?action=kill {}"))
                .startsWith("403");
        assertThat(admin.json("/moorage/v1/workloads/cron/nightly?view=versions")
                        .findValuesAsText("author"))
                .hasSize(2);
        assertThat(admin.send("GET /v2/apps/last")).contains(MARKER);
        assertThat(admin.send("PUT /v2/apps/last {'env':"
                        + reader.json("/v2/apps/last").at("/app/env") + "}"))
                .startsWith("400")
                .contains("read-only token");
    }

    @Test
    void shouldEncryptTheStoreAndRestoreItWithOnlyTheRecoveryKey() throws Exception {
        // given an upload, a Compose secret and a backup
        start();
        write("code/data", MARKER);
        var job = write(
                "job.yaml",
                "{moorage: 1, kind: job, id: read, schedule: '0 3 * * *', cpus: 0.1, mem: 32MiB, workdir: code, command: cat data}");
        moor("run", job);
        write("shop/pw", MARKER);
        moor(
                "run",
                "--detach",
                write("shop/compose.yaml", "{services: {db: {image: db, secrets: [pw]}}, secrets: {pw: {file: pw}}}"));
        moor("backup");
        var file = up.home().resolve("backup").toString();
        assertThat(moor("backup", file)).contains("needs the recovery key in");
        var key = write("recovery.key", moor("cluster", "recovery-key"));
        var store = Files.move(up.data().resolve("master/store"), up.home().resolve("saved"));
        assertNoMarkerIn(store);
        assertThat(store).isDirectoryRecursivelyContaining("glob:**/bundles/parts/*/*.enc");
        Terminal.at(up).run("down", "--purge", "--data", up.data().toString());
        assertThat(up.data()).doesNotExist();

        // when
        var newHost = new Terminal(Files.createDirectory(up.home().resolve("new")), Map.of());
        var fromFile = up.home().resolve("from-file").toString();
        assertThat(newHost.run("restore", file, "--data", fromFile).errors()).contains("Add --recovery-key");
        assertThat(newHost.run("restore", file, "--data", fromFile, "--recovery-key", key)
                        .exitCode())
                .isZero();
        assertThat(Terminal.at(up)
                        .run("restore", file, "--data", fromFile + "2")
                        .exitCode())
                .isZero();
        var restored = newHost.run(
                "restore",
                "--from",
                store.toString(),
                "--recovery-key",
                key,
                "--store-plugin",
                "../../plugins/directory-store/target/directory.zip",
                "--data",
                up.data().resolve("master").toString());
        assertThat(restored.exitCode()).as("%s", restored).isZero();
        up.start("--authenticate", "--runtime=process");
        moor(
                "restore",
                "--confirm",
                Json.read(moor("restore", "--status", "-o", "json"))
                        .path("code")
                        .asText());

        // then
        assertThat(admin.send("GET /moorage/v1/secrets")).contains("compose/shop/pw", "\"keyAvailable\":true");
        Await.atMost(Await.TIMEOUT)
                .until(
                        "the job starts",
                        () -> admin.send("PUT /scheduler/job/read").startsWith("20"));
        Await.atMost(Await.TIMEOUT)
                .reporting(() -> admin.moor("logs", "read").toString())
                .until(
                        "the job prints its upload",
                        () -> admin.moor("logs", "read").output().contains(MARKER));
    }

    @Test
    void shouldEncryptArchivedLogsAndOutputs() throws Exception {
        var archive = up.home().resolve("archive");
        start("--archive=" + archive);

        moor(
                "run",
                write(
                        "job.yaml",
                        "{moorage: 1, kind: job, id: say, cpus: 0.1, mem: 32MiB, outputs: [out], command: echo %s | tee out}"
                                .formatted(MARKER)));

        Await.atMost(Await.TIMEOUT)
                .untilAsserted(
                        "the task is archived",
                        () -> assertThat(archive).isDirectoryRecursivelyContaining("glob:**/stderr.*.end.*.enc"));
        assertNoMarkerIn(archive);
        assertThat(moor("logs", "say")).contains(MARKER);
    }

    private static List<String> excerpts(String source, CharSequence text) {
        return ENCODED.matcher(text)
                .results()
                .limit(2)
                .map(match -> source + ": " + text.subSequence(Math.max(0, match.start() - 150), match.end()))
                .toList();
    }

    /** Returns every request that only reads, and that ends by itself. */
    private List<String> requests() throws Exception {
        var requests = new ArrayList<String>();
        var routes = RouteCatalog.ofMaster(up.home().resolve("routes"));
        for (var task : admin.json("/tasks?limit=3").path("tasks")) {
            for (var route : routes) {
                requests.add(
                        route.replace("{frameworkId}", task.path("framework_id").asText())
                                .replace("{taskId}", task.path("id").asText())
                                .replace("{agentId}", task.path("slave_id").asText())
                                .replaceAll("\\{[^}]+}", "web"));
            }
        }
        for (var id : List.of("web", "pod")) {
            requests.addAll(RouteCatalog.ofFramework("marathon-like", "/v2", id));
        }
        requests.addAll(RouteCatalog.ofFramework("chronos-like", "/v1/scheduler", "chronos"));
        for (var id : List.of("once", "flow")) {
            requests.addAll(RouteCatalog.ofFramework("batch", "/moorage/v1/batch", id));
        }
        for (var kind : List.of("service", "batch", "cron", "job", "workflow", "engine")) {
            for (var id : List.of("", "/web", "/pod", "/once", "/nightly", "/flow", "/motor")) {
                for (var view : List.of("", "definition", "rows", "fields", "sources", "actions", "versions", "diff")) {
                    requests.add("GET /moorage/v1/workloads/%s%s?view=%s".formatted(kind, id, view));
                }
                requests.add("GET /moorage/v1/explain/work/" + kind + id);
            }
        }
        var calls = Stream.of("GET_STATE", "GET_TASKS", "GET_EXECUTORS", "GET_FRAMEWORKS", "GET_OPERATIONS")
                .map("POST /api/v1 {'type':'%s'}"::formatted);
        return Stream.concat(
                        requests.stream().filter(request -> request.startsWith("GET") && !request.contains("/events")),
                        calls)
                .distinct()
                .toList();
    }

    private void start(String... flags) throws IOException {
        Files.copy(
                Path.of("../../plugins/directory-store/target/directory.zip"),
                Files.createDirectories(up.data().resolve("master/stores")).resolve("directory.zip"));
        up.start(Stream.concat(Stream.of("--authenticate", "--runtime=process"), Stream.of(flags))
                .toArray(String[]::new));
        TokenHolder.create(up, "cleanup --admin --save");
        admin = TokenHolder.create(up, "admin --admin");
    }

    private static void assertNoMarkerIn(Path directory) throws IOException {
        try (var files = LiveFiles.walk(directory)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                assertThat(file).content(ISO_8859_1).doesNotContain(MARKER);
            }
        }
    }

    private String moor(String... arguments) {
        var result = admin.moor(arguments);
        assertThat(result.exitCode()).as("%s", result).isZero();
        return result.output();
    }

    private String write(String name, String text) throws IOException {
        var file = up.home().resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text).toString();
    }
}
