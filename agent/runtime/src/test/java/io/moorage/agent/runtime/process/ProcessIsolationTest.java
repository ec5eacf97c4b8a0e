package io.moorage.agent.runtime.process;

import static io.moorage.agent.runtime.extension.ExtendedRuntime.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.contract.TaskOutput;
import io.moorage.agent.runtime.extension.ExtendedRuntime;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ContainerInfo.Volume;
import io.moorage.api.NamedNetwork;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.isolation.Device;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Mount;
import io.moorage.api.isolation.Preparation;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plugin isolators, host volumes and named networks with real processes. */
@Tag("system")
class ProcessIsolationTest {
    @TempDir
    static Path directory;

    private static ExtendedRuntime agent;
    private static Path data;

    @BeforeAll
    static void start() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        data = Files.createDirectory(directory.resolve("my data"));
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.writeString(data.resolve("file"), "content\n");
        var config = ProcessConfig.in(directory.resolve("a/keeper")).with(HostUsers.named());
        agent = new ExtendedRuntime(
                        directory.resolve("a"),
                        Duration.ofSeconds(60),
                        plugins -> new ProcessContainerizer(config, List.of(), plugins))
                .recover(List.of());
    }

    @AfterEach
    void removePlugin() {
        agent.extensions.remove("test");
    }

    @AfterAll
    static void stop() {
        agent.close();
        KeeperContainers.end(directory.resolve("a"), agent.launched);
    }

    @Test
    void shouldGiveVariablesToCommandPrefixButNotToExecPrefix() throws Exception {
        agent.put(
                "test",
                launch -> launch.unchanged()
                        .withVariable("ADDED", "b")
                        .withExecPrefix(wrapper("echo outer $OWN"))
                        .withCommandPrefix(wrapper("echo inner $OWN")));

        assertThat(agent.output(shell("").command(CommandInfo.shell("echo $OWN $ADDED", Map.of("OWN", "a")))))
                .containsExactly("outer", "inner a", "a b");
    }

    @Test
    void shouldKeepLoaderVariablesAndPathFromEveryWrapper() throws Exception {
        var report = "echo $LD_LIBRARY_PATH $BASH_ENV ${PATH%%:*}";
        var wrapper = wrapper("echo wrapper; (%s) | grep own".formatted(report));
        agent.put("test", launch -> launch.unchanged().withExecPrefix(wrapper).withCommandPrefix(wrapper));
        var own = Map.of("LD_LIBRARY_PATH", "/own/lib", "BASH_ENV", "/own/rc", "PATH", "/own/bin:/usr/bin:/bin");

        assertThat(agent.output(shell("").command(CommandInfo.shell(report, own))))
                .containsExactly("wrapper", "wrapper", "/own/lib /own/rc /own/bin");
    }

    @Test
    void shouldLetATaskOverrideAnIsolatorThatOnlySetsVariables() throws Exception {
        agent.put(
                "test",
                launch -> launch.unchanged().withVariable("A", "default").withVariable("B", "default"));

        assertThat(agent.output(shell("").command(CommandInfo.shell("echo $A $B", Map.of("A", "own")))))
                .containsExactly("own default");
    }

    @Test
    void shouldKeepAnIsolatorsVariableInTheTaskAndItsChecks() throws Exception {
        agent.put(new Isolator() {
            @Override
            public String name() {
                return "test";
            }

            @Override
            public boolean enforcesVariables() {
                return true;
            }

            @Override
            public Preparation prepare(Launch launch) {
                return launch.unchanged().withVariable("SEAT", "assigned");
            }
        });
        var other = Map.of("SEAT", "other");
        assertThat(agent.output(shell("").command(CommandInfo.shell("echo $SEAT", other))))
                .containsExactly("assigned");

        for (var ofTask : List.of(other, Map.<String, String>of())) {
            var id = agent.launch(shell("").command(CommandInfo.shell("touch up; exec sleep 600", ofTask)));
            agent.events.started(id);
            Await.until("the command runs", () -> Files.exists(agent.sandbox(id).resolve("up")));
            var check = CommandInfo.shell("test $SEAT = assigned", ofTask.isEmpty() ? other : Map.of());

            var result = agent.plugins.probes().run(agent.launched.getLast(), check, Duration.ofSeconds(60));

            assertThat(result.problem()).isEmpty();
            agent.runtime.signal(id, 9);
            agent.events.exited(id);
        }
    }

    @Test
    void shouldStartInNamedNetworkOnlyIfIsolatorClaimsIt() throws Exception {
        var task = shell("echo $MESOS_CONTAINER_IP")
                .container(Optional.of(ContainerInfo.process(List.of(), List.of(NamedNetwork.of("blue")), List.of())));
        assertThat(agent.failure(task)).contains("no isolator on this agent provides network 'blue'");

        agent.put("test", launch -> launch.unchanged().withAddress("blue", "192.0.2.7"));

        assertThat(agent.output(task)).containsExactly("192.0.2.7");
    }

    @Test
    void shouldLinkWritableVolumeIntoSandbox() throws Exception {
        assertThat(agent.output(with(shell("cat a/b/file; touch a/b/new"), new Volume(data.toString(), "a/b", false))))
                .containsExactly("content");
        assertThat(data.resolve("new")).exists();
    }

    @ParameterizedTest
    @CsvSource({
        "../out, outside the sandbox",
        "first/in, another volume",
        "/etc, belongs to the system",
        "/etc/no-such, belongs to the system",
        "/tmp/no/such, would make '/tmp' read-only",
        "/etc/passwd/in, is a file"
    })
    void shouldRejectInvalidMountPoint(String target, String message) {
        assertThat(agent.failure(with(
                        shell(":"),
                        new Volume(data.toString(), "first", false),
                        new Volume(data.toString(), target, false))))
                .contains(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"root", "nobody"})
    @Tag("root")
    void shouldMountVolumesAndDevicesOnlyForTheTask(String user) throws Exception {
        requireMountNamespaces();
        var target = Files.createDirectory(directory.resolve(user));
        var device = Files.createFile(directory.resolve(user + "-device"));
        agent.put(
                "test",
                launch -> launch.unchanged()
                        .withMount(new Mount(data + "/file", "etc/config", true))
                        .withDevice(new Device("/dev/zero", device.toString())));
        var task = as(
                user,
                "id -un; cat etc/config %1$s/file; touch %1$s/x || echo read-only; test -c %2$s"
                        .formatted(target, device));

        assertThat(agent.output(with(task, new Volume(data.toString(), target.toString(), true))))
                .containsExactly(user, "content", "content", "read-only");
        assertThat(target).isEmptyDirectory();
    }

    @Test
    @Tag("root")
    void shouldRunExecPrefixBeforeUserSwitchAndReportItsErrors() throws Exception {
        requireMountNamespaces();
        agent.put("test", launch -> launch.unchanged().withExecPrefix(wrapper("echo uid $(id -u) >&2; exit 3")));

        assertThat(agent.events.exited(agent.launch(as("nobody", ":"))).message())
                .contains("status 3", "uid 0");
    }

    @Test
    @Tag("root")
    void shouldRunCommandChecksInsideTheIsolation() throws Exception {
        requireMountNamespaces();
        agent.put("test", launch -> launch.unchanged().withMount(new Mount(data.toString(), "in", true)));
        var id = agent.events
                .started(agent.launch(shell("echo ready; sleep 600")))
                .containerId();
        TaskOutput.awaitLine(agent.sandbox(id).resolve("stdout"));

        assertThat(check("test -f in/file", Duration.ofSeconds(60))).isEmpty();
        assertThat(check("sleep 600", Duration.ofMillis(1))).contains("Command has not returned after 1 ms");
    }

    private static Optional<String> check(String line, Duration timeout) {
        return agent.plugins
                .probes()
                .run(agent.launched.getLast(), CommandInfo.shell(line, Map.of()), timeout)
                .problem();
    }

    private static void requireMountNamespaces() throws Exception {
        assumeTrue(
                new ProcessBuilder("sh", "-c", "unshare --mount true").start().waitFor() == 0,
                "Needs root with mount namespaces.");
    }

    private static List<String> wrapper(String line) {
        return List.of("sh", "-c", line + "; exec \"$@\"", "wrapper");
    }

    private static TaskInfoBuilder as(String user, String line) {
        return shell("").command(CommandInfo.shell(line, Map.of()).as(Optional.of(user)));
    }

    private static TaskInfoBuilder with(TaskInfoBuilder task, Volume... volumes) {
        return task.container(Optional.of(ContainerInfo.process(List.of(volumes), List.of(), List.of())));
    }
}
