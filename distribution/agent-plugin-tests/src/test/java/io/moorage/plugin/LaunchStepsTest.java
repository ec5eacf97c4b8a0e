package io.moorage.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.moorage.plugin.podman.PodmanStore;
import io.moorage.testing.FakeModelHub;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tasks are killed and the agent crashes in each step of a launch. A zip that is compiled here adds a step, an isolator and a runtime. */
@Tag("gate")
@Tag("root")
@Tag("docker")
@Tag("podman")
class LaunchStepsTest {
    private static final String IMAGE = "moorage-test/steps:1";
    private static LocalCluster cluster;
    private static PodmanStore store;

    @BeforeAll
    static void start() throws IOException {
        store = new PodmanStore();
        store.run("tar -cC image . | docker import - " + IMAGE);
        cluster = new LocalCluster();
        Files.setAttribute(cluster.home(), "unix:mode", 0755);
        cluster.startMasterAndAgent("--resources=cpus:4;mem:4096;disk:1024");
        // The servers that keep tasks waiting are on loopback.
        moor("rules", "apply", "--launch-policy", file("policy.json", "{\"default\": {\"unrestricted\": true}}"));
        var secret = new ProcessBuilder(
                        MoorProcess.command(List.of(), List.of("secret", "set", "word", "-m", cluster.address())))
                .redirectInput(Path.of(file("word", "sesame")).toFile());
        secret.environment().put("HOME", cluster.home().toString());
        assertThat(secret.start().onExit().join().exitValue()).isZero();
        var data = cluster.agentData().toString();
        cluster.run("plugin", "install", "podman", "--data", data, "--set", "options=" + store.options());
        assertThat(cluster.run("plugin", "install", zip().toString(), "--data", data))
                .contains("step greet", "runtime plain");
        cluster.await(
                "the master knows the plugins",
                () -> cluster.api().get("/moorage/v1/plugins").toString().contains("step greet"));
    }

    @AfterAll
    static void stop() throws IOException {
        try {
            cluster.close();
        } finally {
            store.close();
        }
    }

    private static String moor(String... arguments) throws IOException {
        return cluster.run(Stream.concat(Stream.of(arguments), Stream.of("-m", cluster.address()))
                .toArray(String[]::new));
    }

    private static String file(String name, String text) throws IOException {
        return Files.writeString(cluster.home().resolve(name), text).toString();
    }

    private static Path zip() throws IOException {
        var source = cluster.home().resolve("GatePlugin.java");
        try (var text = LaunchStepsTest.class.getResourceAsStream("GatePlugin.java.txt")) {
            Files.copy(text, source);
        }
        var classes = Files.createDirectories(cluster.home().resolve("classes"));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", classes.toString(), source.toString()))
                .isZero();
        var file = cluster.home().resolve("gate.zip");
        try (var zip = FileSystems.newFileSystem(file, Map.of("create", "true"));
                var compiled = Files.list(classes.resolve("outside"))) {
            Files.writeString(zip.getPath("plugin.properties"), "plugin.id=gate\nplugin.version=1");
            Files.writeString(
                    Files.createDirectories(zip.getPath("classes/META-INF")).resolve("extensions.idx"),
                    "outside.GatePlugin$Step\noutside.GatePlugin$Gate\noutside.GatePlugin$Plain\n");
            var target = Files.createDirectories(zip.getPath("classes/outside"));
            for (var one : compiled.toList()) {
                Files.copy(one, target.resolve(one.getFileName().toString()));
            }
        }
        return file;
    }

    private static void run(String id, String fields) throws IOException {
        var definition = """
                moorage: 1
                kind: job
                id: %s
                mem: 32MiB
                stopTimeout: 0s
                command: 'cd $MESOS_SANDBOX; echo $GREETING $(cat words/text) $(cat word); exec sleep 600'
                files: {word: {secret: word}}
                %s
                """.formatted(id, fields);
        moor("run", "--detach", file(id + ".yaml", definition));
    }

    private static List<JsonNode> tasks(String id) {
        return cluster.api().get("/moorage/v1/lists/tasks").findParents("workload").stream()
                .filter(task -> task.path("workload").asText().equals(id))
                .toList();
    }

    private static void awaitTask(String id, String status, String message) {
        cluster.await(
                "a task of '%s' is %s: %s".formatted(id, status, message),
                () -> tasks(id).stream()
                        .anyMatch(task -> task.path("status").asText().equals(status)
                                && task.path("message").asText().contains(message)));
    }

    /** Returns the stdout of all runs of a job. The result of {@link #moor} would include that of earlier commands. */
    private static String output(String id) throws IOException {
        var text = new StringBuilder();
        for (var agent : children(cluster.agentData().resolve("work/slaves"))) {
            for (var framework : children(agent.resolve("frameworks"))) {
                for (var task : children(framework.resolve("executors"))) {
                    if (task.getFileName().toString().startsWith(id + ".")) {
                        for (var run : children(task.resolve("runs"))) {
                            var file = run.resolve("stdout");
                            text.append(Files.exists(file) ? Files.readString(file) : "");
                        }
                    }
                }
            }
        }
        return text.toString();
    }

    private static List<Path> children(Path directory) {
        return names(directory)
                .map(directory::resolve)
                .filter(path -> !Files.isSymbolicLink(path))
                .toList();
    }

    private static void awaitNothingLeft() {
        var secrets = UUID.nameUUIDFromBytes(cluster.agentData().toString().getBytes(StandardCharsets.UTF_8));
        cluster.await(
                "no step has left anything",
                () -> Stream.of("extensions/steps", "unstarted")
                                .flatMap(name -> names(cluster.agentData().resolve(name)))
                                .findAny()
                                .isEmpty()
                        && names(cluster.agentData().resolve("extensions/state/gate"))
                                .noneMatch(name -> name.startsWith("mark-"))
                        && names(Path.of("/dev/shm")).noneMatch(name -> name.contains(secrets.toString())));
    }

    private static Stream<String> names(Path directory) {
        return Stream.ofNullable(directory.toFile().list()).flatMap(Stream::of);
    }

    @ParameterizedTest
    @ValueSource(strings = {"process", "docker", "podman", "plain"})
    void shouldLeaveNothingAfterAKillAndResumeAfterACrashInAnyStep(String runtime) throws IOException {
        var image = Map.of("docker", "image: " + IMAGE, "podman", "image: " + PodmanStore.IMAGE);
        var base = "runtime: %s\nnetwork: host\n%s\n".formatted(runtime, image.getOrDefault(runtime, ""));
        var restarted = new CountDownLatch(1);
        var files = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        files.setExecutor(Thread::startVirtualThread);
        files.createContext("/", exchange -> {
            try (exchange) {
                restarted.await();
                exchange.sendResponseHeaders(200, 1);
                exchange.getResponseBody().write(0);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        files.start();
        try (var hub = new FakeModelHub()) {
            // given
            var commit = hub.publish("org/" + runtime, Map.of("model.bin", new byte[64]));
            hub.fail("model.bin", FakeModelHub.halfUntil(restarted), FakeModelHub.halfUntil(restarted));
            var waits = new LinkedHashMap<String, String>();
            waits.put(
                    "fetch",
                    "fetch: ['http://127.0.0.1:%d/file']"
                            .formatted(files.getAddress().getPort()));
            waits.put(
                    "models",
                    "models: {m: {url: 'hf://org/%s', revision: '%s', endpoint: '%s'}}"
                            .formatted(runtime, commit, hub.url()));
            waits.put("greet", "prepare: {greet: {mode: hold}}");
            waits.put("isolation", "prepare: {greet: {}}\nenv: {HOLD: 'yes'}");
            run(runtime, base + "prepare: {greet: {times: 2}}");
            awaitTask(runtime, "running", "");
            cluster.await("the task has printed", () -> output(runtime).contains("hellohello hellohello sesame"));
            var crashed = new ArrayList<String>();

            for (var wait : waits.entrySet()) {
                // when
                var killed = runtime + "-killed-" + wait.getKey();
                crashed.add(runtime + "-crashed-" + wait.getKey());
                run(killed, base + wait.getValue());
                run(crashed.getLast(), base + wait.getValue());
                awaitTask(killed, "staging", "Preparing (%s): ".formatted(wait.getKey()));
                awaitTask(crashed.getLast(), "staging", "Preparing (%s): ".formatted(wait.getKey()));
                assertThat(moor("explain", killed)).contains("Preparing (%s): ".formatted(wait.getKey()));
                moor("kill", killed);

                // then
                awaitTask(killed, "killed", "");
            }

            // when
            cluster.agent().killHard();
            restarted.countDown();
            cluster.agent().startAgain();

            // then
            for (var id : crashed) {
                awaitTask(id, "running", "");
                cluster.await("the task has printed", () -> output(id).contains("sesame"));
                assertThat(output(id)).containsOnlyOnce("sesame");
                assertThat(tasks(id)).hasSize(1);
            }
            assertThat(tasks(runtime))
                    .singleElement()
                    .satisfies(task -> assertThat(task.path("status").asText()).isEqualTo("running"));
            assertThat(cluster.agentData().resolve("extensions/steps")).isNotEmptyDirectory();
            for (var id : crashed) {
                moor("rm", id);
            }
            moor("rm", runtime);
            awaitNothingLeft();
        } finally {
            files.stop(0);
        }
    }

    @Test
    void shouldShowKillAndResumeAWaitForAVolume() throws IOException {
        // A task that fills a new volume from its image keeps the others waiting until it has started.
        var volume = "network: host\nimage: %s\nvolumes: {/data: {name: common, size: 16MiB, writers: many}}\n"
                .formatted(IMAGE);
        run("first", volume + "prepare: {greet: {mode: hold}}");
        awaitTask("first", "staging", "Preparing (greet): ");
        for (var id : List.of("killed", "resumed")) {
            run(id, volume);
            awaitTask(id, "staging", "Preparing (volumes): Waiting while a volume is being copied.");
        }
        assertThat(moor("explain", "killed")).contains("Preparing (volumes): ");

        moor("kill", "killed");
        awaitTask("killed", "killed", "");
        cluster.agent().killHard();
        cluster.agent().startAgain();

        for (var id : List.of("first", "resumed")) {
            awaitTask(id, "running", "");
            assertThat(tasks(id)).hasSize(1);
            moor("rm", id);
        }
        awaitNothingLeft();
    }

    @Test
    void shouldFailOnlyTheTaskWhoseStepThrows() throws IOException {
        run("thrown", "prepare: {greet: {mode: throw}}");

        awaitTask("thrown", "failed", "step 'greet' failed: java.lang.NoClassDefFoundError: Words");
        moor("rm", "thrown");
        awaitNothingLeft();
    }

    @Test
    void shouldGiveATeamOnlyGrantedStepsAndNoRuntimeThatCannotConfine() throws IOException {
        var policy = """
                {"default": {"unrestricted": true}, "roles": {"red": {}, "blue": {"steps": ["greet"], "runtimes": ["*"]}}}""";
        moor("rules", "apply", "--launch-policy", file("teams.json", policy));
        var job = "moorage: 1\nkind: job\nid: team\nmem: 32MiB\ncommand: cat words/text\nrole: %s\n%s\n";

        assertThatThrownBy(() -> moor("run", file("team.yaml", job.formatted("red", "prepare: {greet: {}}"))))
                .hasMessageContaining("rule 'steps' of role 'red' does not allow 'greet'");
        for (var role : List.of("red", "blue")) {
            var podman = job.formatted(role, "runtime: podman\nimage: " + PodmanStore.IMAGE);
            assertThatThrownBy(() -> moor("run", file("team.yaml", podman)))
                    .hasMessageContaining("runtime 'podman' cannot confine the tasks of teams");
        }
        assertThat(moor("run", file("team.yaml", job.formatted("blue", "prepare: {greet: {}}"))))
                .contains("team finished: 1 task succeeded");
        moor("rm", "team");
    }

    @Test
    void shouldRefuseBadStepsAtSubmission() {
        var refusals = Map.of(
                "gret: {}", "no agent plugin provides it (steps that exist: greet)",
                "greet: {tims: 1}", "it has no field 'tims' (its fields: mode, times)",
                "greet: {times: 4}", "field 'times' must be a whole number from 1 to 3",
                "greet: {mode: x}", "field 'mode' must be one of pass, hold, throw");
        refusals.forEach((step, cause) -> assertThatThrownBy(() -> run("bad", "prepare: {%s}".formatted(step)))
                .hasMessageContainingAll("Cannot use step", cause));
        assertThat(tasks("bad")).isEmpty();
    }
}
