package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From the release archive alone, a new plugin affects a running service within five commands. */
@EnabledOnOs(OS.LINUX)
@Tag("full")
@Tag("packaging")
class NewPluginTest {
    private static final String MOOR = "~/moorage/moor ";
    private static final String UP = MOOR + "up --detach --http 127.0.0.1:5050";
    private static final String IMAGE = "moorage-test/plugin-task:1";

    private static Path archive = Path.of("");

    @BeforeAll
    static void buildArchive(@TempDir Path scratch) throws Exception {
        try (var shell = new AuthorShell("none")) {
            shell.output("'%s/distribution/launcher/scripts/document-api.sh' '%s'"
                    .formatted(AuthorShell.ROOT, AuthorShell.LAUNCHER));
        }
        archive = UnpackedArchive.build(scratch);
    }

    /** Unpacks the archive and runs the first four commands. */
    private static void install(AuthorShell shell, String kind, String installed) {
        build(shell, kind);
        assertThat(shell.output(MOOR + "plugin install target/mine-1.0.zip")).contains(installed);
    }

    private static void build(AuthorShell shell, String kind) {
        shell.output("mkdir ~/moorage && tar -xzf '%s' -C ~/moorage --strip-components 1".formatted(archive));
        shell.output(UP);
        shell.output(MOOR + "plugin new %s ~/mine".formatted(kind));
        // A new runtime omits the optional parts of its contract.
        assertThat(shell.output("mvn -B package"))
                .containsPattern("Tests run: [1-9][0-9]*, Failures: 0, Errors: 0, Skipped: "
                        + (kind.equals("runtime") ? "" : "0"));
    }

    @ParameterizedTest
    @Tag("docker")
    @CsvSource({
        "isolator, open files: 1000, open files: 1000, open files: 1000, open files: 1000",
        "resource-type, units: unit0, units: unit1, units: unit2, units: unit3"
    })
    void shouldAffectBothRuntimesAndSurviveKillingTheAgent(
            String kind, String first, String second, String third, String fourth) throws IOException {
        TestEngine.require();
        try (var shell = new AuthorShell("mine")) {
            // given
            buildImage(shell);
            install(shell, kind, "mine 1.0 is running");
            shell.output(MOOR + "run service.json");
            shell.await(MOOR + "logs mine-demo", first);
            runCopy(shell, "boxed", true, second);
            var tasks = runningTasks(shell);

            // when
            shell.output("pid=$(cat ~/.moor/data/agent/agent.pid); kill -9 $pid");
            shell.output(UP);

            // then
            shell.await(MOOR + "plugin list", "AGENT PLUGIN", "mine", "1.0", "running");
            runCopy(shell, "later", false, third);
            shell.output(MOOR + "plugin install target/mine-1.0.zip");
            runCopy(shell, "later-boxed", true, fourth);
            assertThat(tasks).hasSize(2);
            assertThat(runningTasks(shell)).hasSize(4).containsAll(tasks);

            // when
            shell.output(MOOR + "plugin remove mine");

            // then
            shell.await("curl -s http://127.0.0.1:5050/moorage/v1/plugins", "\"agent_plugins\":[]");
            assertThat(runningTasks(shell)).hasSize(4).containsAll(tasks);
        }
    }

    @Test
    void shouldRunANewSchedulerAndShipPluginsSourcesAndJavadoc() throws IOException {
        try (var shell = new AuthorShell("mine")) {
            install(shell, "scheduler", "mine 1.0 is running");

            shell.output(MOOR + "run demo.yaml");
            shell.await(MOOR + "logs demo", "Ahoy from mine");
            assertThat(shell.output(MOOR + "plugin install licenses --set file=$HOME/seats"))
                    .contains("resource licenses");
            shell.await(MOOR + "plugin list", "licenses", "unhealthy", "seats");
            assertThat(
                            shell.output(
                                    "for jar in ~/.m2/repository/io/moorage/*/*/*-{sources,javadoc}.jar; do $JAVA_HOME/bin/jar tf $jar; done"))
                    .contains("/Isolator.java", "/Isolator.html", "/TurnScheduler.html", "/IsolatorContract.html")
                    .doesNotContain("/SpecReader.");
        }
    }

    @Test
    void shouldRunATaskInANewRuntime() throws IOException {
        try (var shell = new AuthorShell("mine")) {
            install(shell, "runtime", "mine 1.0 is running");
            shell.await(MOOR + "agents", "mine");
            shell.output(MOOR + "run service.json");

            shell.await(MOOR + "logs mine-demo", "hello from");
        }
    }

    @Test
    void shouldRunANewOperator() throws IOException {
        try (var shell = new AuthorShell("mine")) {
            install(shell, "operator", "mine 1.0 is running");

            shell.output(MOOR + "run demo.yaml");

            shell.await(MOOR + "logs mine:demo", "Ahoy from mine");
            assertThat(shell.output(MOOR + "mine greet demo")).contains("Ahoy");
        }
    }

    @Test
    void shouldRentAMachineFromANewNodeProvider() throws IOException {
        try (var shell = new AuthorShell("mine")) {
            install(shell, "node-provider", "Installed node provider mine 1.0");
            shell.output("sed -i \"s|/tmp/|$HOME/|\" pool.json");
            shell.output(MOOR + "run --detach pool.json");

            shell.await("cat ~/mine-cloud/*/mine-demo/* || true", "exec moor agent");
            shell.await(MOOR + "plugin list", "mine", "1.0", "running");
            assertThat(shell.output("ls ~/moorage/plugins/providers")).contains("local.zip", "command.zip");
            assertThat(shell.output("ls ~/moorage/plugins/stores")).contains("directory.zip");
        }
    }

    @ParameterizedTest
    @CsvSource({"allocator, ''", "estimator, --revocable batch", "qos-controller, --revocable batch"})
    void shouldRehearseANewPolicy(String kind, String flags) throws IOException {
        try (var shell = new AuthorShell("mine")) {
            build(shell, kind);

            assertThat(shell.output(MOOR + "rehearse --from history.jsonl --plugin target/mine-1.0.zip " + flags))
                    .containsPattern("Tasks never started +0 +0");
        }
    }

    @Test
    void shouldRunAJobWithANewAllocator() throws IOException {
        try (var shell = new AuthorShell("mine")) {
            build(shell, "allocator");
            shell.output("cp target/mine-1.0.zip ~/.moor/data/master/plugins/");
            shell.output(MOOR + "down && " + UP + " --allocator mine");

            assertThat(shell.output(MOOR + "batch run -- echo placed")).contains("placed");
        }
    }

    @Test
    void shouldArchiveLogsInANewStore() throws IOException {
        try (var shell = new AuthorShell("mine")) {
            install(shell, "store", "mine 1.0");
            shell.output(MOOR + "down && " + UP + " --archive mine://$PWD/archive");
            shell.output(MOOR + "batch run -- echo kept");

            shell.await("find archive/tasks -name 'stdout.*' | grep . && echo found || true", "found");
        }
    }

    private static void runCopy(AuthorShell shell, String id, boolean docker, String expected) throws IOException {
        var service = new JsonObject(shell.output("cat service.json")).put("id", id);
        if (docker) {
            service.put("image", IMAGE).put("network", "host");
        }
        Files.writeString(shell.home().resolve("copy.json"), service.encode());
        shell.output(MOOR + "run ~/copy.json");
        shell.await(MOOR + "logs " + id, expected);
    }

    private static List<String> runningTasks(AuthorShell shell) {
        return new JsonObject(shell.output("curl -s http://127.0.0.1:5050/v2/tasks"))
                .getJsonArray("tasks").stream()
                        .map(JsonObject.class::cast)
                        .filter(task -> task.getString("state").equals("TASK_RUNNING"))
                        .map(task -> task.getString("id"))
                        .toList();
    }

    private static void buildImage(AuthorShell shell) throws IOException {
        shell.output("mkdir ~/image && cp $(command -v busybox) ~/image");
        var context = shell.home().resolve("image");
        Files.writeString(context.resolve("Dockerfile"), """
                FROM scratch
                COPY busybox /bin/busybox
                RUN ["/bin/busybox", "--install", "-s", "/bin"]
                """);
        TestEngine.client()
                .buildImageCmd(context.toFile())
                .withTags(Set.of(IMAGE))
                .start()
                .awaitImageId();
    }
}
