package io.moorage.agent.runtime.process;

import static io.moorage.agent.runtime.extension.ExtendedRuntime.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.contract.TaskOutput;
import io.moorage.agent.runtime.extension.ExtendedRuntime;
import io.moorage.agent.runtime.health.SandboxCommands;
import io.moorage.api.CommandInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.isolation.Mount;
import io.moorage.testing.Await;
import io.moorage.testkit.runtime.ExecResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The account of a role's user in real processes. */
@Tag("root")
class ProcessAccountTest {
    private static final String USER = "1900000007:1900000007";
    private static final String NAME = "role1900000007";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Succeeds if the user and group have their name, and both the account's home and {@code $HOME} are the sandbox. */
    private static final String LOOKUP = """
            test "$(id -un) $(id -gn) $USER" = '%1$s %1$s %1$s' && test ~%1$s/stdout -ef stdout && test "$HOME" -ef .
            """.formatted(NAME);

    @TempDir
    static Path directory;

    private static ExtendedRuntime agent;
    private static PrivateViews views;

    @BeforeAll
    static void start() throws Exception {
        Files.setAttribute(directory, "unix:mode", 0755);
        agent = agent(directory.resolve("a"), runtime -> views = runtime.views())
                .recover(List.of());
        assumeTrue(
                new ProcessBuilder("sh", "-c", "unshare --mount true").start().waitFor() == 0,
                "Needs root with mount namespaces.");
    }

    private static ExtendedRuntime agent(Path data, Consumer<ProcessContainerizer> created) {
        var config = ProcessConfig.in(data.resolve("keeper")).with(HostUsers.named());
        return new ExtendedRuntime(data, TIMEOUT, plugins -> {
            var runtime = new ProcessContainerizer(config, List.of(), plugins);
            created.accept(runtime);
            return runtime;
        });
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
    void shouldGiveARolesUserAnAccountBesideThoseOfTheHost() throws Exception {
        var script = """
                whoami; id -gn; id -u nobody; echo $USER $LOGNAME
                test "$HOME" = ~%s && touch ~/file && ls file; test -w /etc/passwd || echo read-only
                """.formatted(NAME);

        assertThat(agent.output(as(USER, script, Map.of("LOGNAME", "own"))))
                .containsExactly(NAME, NAME, "65534", NAME + " own", "file", "read-only");
        assertThat(Path.of("/etc/passwd")).content().doesNotContain(NAME);
    }

    @Test
    void shouldLeaveAUserWithAnAccountAsItIs() throws Exception {
        assertThat(agent.output(as("nobody", "readlink /proc/self/ns/mnt; echo $HOME$USER", Map.of())))
                .containsExactly(
                        Files.readSymbolicLink(Path.of("/proc/self/ns/mnt")).toString(), "");
    }

    @Test
    void shouldHaveAHomeIfTheSandboxHasAColon() throws Exception {
        var key = Files.writeString(directory.resolve("key"), "mounted");
        agent.put("test", launch -> launch.unchanged().withMount(new Mount(key.toString(), "key", true)));
        var id = agent.launch(as(USER, "cat ~%1$s/key >~%1$s/file".formatted(NAME), Map.of()), "ct:1:");

        agent.events.exited(id);

        assertThat(agent.sandbox(id).resolve("file")).hasContent("mounted");
    }

    @Test
    void shouldHaveAHomeIfTheSandboxHasAColonAndIsBelowAClosedDirectory() throws Exception {
        Files.setAttribute(directory, "unix:mode", 0700);
        try {
            var id = agent.launch(as(USER, LOOKUP, Map.of()), "ct:2:");

            assertThat(agent.events.exited(id).exit()).isEqualTo(new ExitStatus.Exited(0));
        } finally {
            Files.setAttribute(directory, "unix:mode", 0755);
        }
    }

    @Test
    void shouldShowTheAccountToExecAndChecks() throws Exception {
        var started = agent.events.started(agent.launch(as(USER, "exec env -i sh -c 'echo; sleep 600'", Map.of())));
        TaskOutput.awaitLine(agent.sandbox(started.containerId()).resolve("stdout"));
        var config = agent.launched.getLast();

        var exec = agent.runtime.exec(config, started.pid(), ExecResult.shell(LOOKUP + "echo $?", Optional.empty()));
        var check = agent.plugins.probes().run(config, CommandInfo.shell(LOOKUP, Map.of()), TIMEOUT);

        assertThat(ExecResult.of(exec).stdout().lines()).containsExactly("0");
        assertThat(check.problem()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "ct:3:"})
    void shouldShowTheAccountToTheChecksOfATaskThatCannotBeEntered(String prefix) throws Exception {
        var id = agent.launch(as(USER, "exec unshare --user sh -c 'echo; sleep 600'", Map.of()), prefix);
        assumeTrue(
                new ProcessBuilder("setpriv", "--reuid=65534", "unshare", "--user", "true")
                                .start()
                                .waitFor()
                        == 0,
                "Needs user namespaces.");
        TaskOutput.awaitLine(agent.sandbox(id).resolve("stdout"));
        agent.events.started(id);

        var check = agent.plugins
                .probes(new SandboxCommands(HostUsers.named(), any -> Optional.empty(), Optional.of(views)))
                .run(agent.launched.getLast(), CommandInfo.shell(LOOKUP, Map.of()), TIMEOUT);

        assertThat(check.problem()).isEmpty();
    }

    @Test
    void shouldLetAnIsolatorKeepTheDirectoriesOfOneUsersTasksApart() throws Exception {
        var parent = Files.setAttribute(Files.createDirectory(directory.resolve("scratch")), "unix:mode", 0700);
        agent.put("test", launch -> {
            try {
                var own = Files.createTempDirectory(parent, "task");
                Files.setAttribute(own, "unix:uid", launch.uid().orElseThrow());
                Files.setAttribute(own, "unix:gid", launch.gid().orElseThrow());
                return launch.unchanged().withMount(new Mount(own.toString(), "/moorage-test-scratch", false));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        var script = "cd /moorage-test-scratch; touch file; stat -c '%a %U %G' .; ls " + parent + " || echo closed";

        assertThat(agent.output(as(USER, script, Map.of()))).containsExactly("700 " + NAME + " " + NAME, "closed");
    }

    /** Unmounting has the effect that replacing the file on the host has. */
    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldRestoreTheAccountAlsoAfterARestartOfTheAgent() throws Exception {
        var data = directory.resolve("b");
        var first = agent(data, runtime -> {}).recover(List.of());
        try {
            long pid;
            try (first) {
                var started = first.events.started(first.launch(as(USER, "echo; exec sleep 600", Map.of())));
                TaskOutput.awaitLine(first.sandbox(started.containerId()).resolve("stdout"));
                pid = started.pid();
                unmountPasswd(pid);
                awaitAccount(pid);
            }
            unmountPasswd(pid);
            assertThat(passwd(pid)).doesNotContain(NAME);

            try (var second = agent(data, runtime -> {}).recover(first.launched)) {
                awaitAccount(second.events
                        .started(first.launched.getFirst().containerId())
                        .pid());
            }
            assertThat(Files.readAllLines(Path.of("/proc/" + pid + "/mounts")))
                    .filteredOn(line -> line.contains(" /etc/passwd "))
                    .singleElement()
                    .asString()
                    .contains(" ro,");
        } finally {
            KeeperContainers.end(data, first.launched);
        }
    }

    private static void unmountPasswd(long pid) throws Exception {
        assertThat(new ProcessBuilder("nsenter", "--mount", "--target=" + pid, "umount", "-nl", "/etc/passwd")
                        .start()
                        .waitFor())
                .isZero();
    }

    private static void awaitAccount(long pid) {
        Await.until("the account is back", () -> passwd(pid).contains(NAME));
    }

    private static String passwd(long pid) throws IOException {
        return Files.readString(Path.of("/proc/" + pid + "/root/etc/passwd"));
    }

    private static TaskInfoBuilder as(String user, String line, Map<String, String> environment) {
        return shell("").command(CommandInfo.shell(line, environment).as(Optional.of(user)));
    }
}
