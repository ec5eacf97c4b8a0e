package io.moorage.agent.runtime.process;

import static io.moorage.agent.runtime.extension.ExtendedRuntime.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.contract.TaskOutput;
import io.moorage.agent.runtime.extension.ExtendedRuntime;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ContainerInfo.Volume;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Mount;
import io.moorage.api.isolation.Preparation;
import io.moorage.testing.Await;
import io.moorage.testkit.runtime.ExecResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mounts of real processes at paths that the host does not have. */
@Tag("root")
class MountTreeTest {
    private static final String NAME = "moorage-test-" + UUID.randomUUID();

    @TempDir
    static Path directory;

    private static ExtendedRuntime agent;
    private static Path data;

    @BeforeAll
    static void start() throws Exception {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        data = writable(directory.resolve("data"));
        Files.writeString(data.resolve("file"), "content\n");
        var config = ProcessConfig.in(directory.resolve("a/keeper")).with(HostUsers.named());
        agent = new ExtendedRuntime(
                        directory.resolve("a"),
                        Duration.ofSeconds(60),
                        plugins -> new ProcessContainerizer(config, List.of(), plugins))
                .recover(List.of());
        assumeTrue(
                new ProcessBuilder("sh", "-c", "unshare --mount true").start().waitFor() == 0,
                "Needs root with mount namespaces.");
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

    @ParameterizedTest
    @ValueSource(strings = {"root", "nobody"})
    void shouldMountAtMissingPathsAndLeaveTheHostAsItIs(String user) throws Exception {
        var host = Files.createDirectory(directory.resolve("host " + user));
        var below = writable(host.resolve("below"));
        Files.createSymbolicLink(host.resolve("link"), Path.of("below"));
        Files.setPosixFilePermissions(
                Files.writeString(host.resolve("log"), ""), PosixFilePermissions.fromString("rw-rw-rw-"));
        agent.put(
                "test",
                launch -> launch.unchanged()
                        .withMount(new Mount(data + "/file", host + "/a/b/file", true))
                        .withMount(new Mount(data + "/file", host + "/a/other", true)));
        var task = as(user, """
                cat /%1$s/file /var/lib/%1$s/db/file; echo %3$s >/%1$s/%3$s
                test -d /proc/self/fd -a -c /dev/pts/ptmx || echo no submounts
                cd '%2$s'; cat a/b/file a/other; readlink link; stat -c '%%a %%U' . a
                echo one >link/new; echo two >>log
                touch lost || echo read-only; echo >a/other || echo read-only
                """.formatted(NAME, host, user));

        var output = agent.output(with(
                task,
                new Volume(data.toString(), "/" + NAME, false),
                new Volume(data.toString(), "/var/lib/" + NAME + "/db", true)));

        assertThat(String.join(",", output))
                .isEqualTo("content,content,content,content,below,755 root,755 root,read-only,read-only");
        assertThat(data.resolve(user)).hasContent(user);
        assertThat(below.resolve("new")).hasContent("one");
        assertThat(host.resolve("log")).hasContent("two");
        assertThat(List.of(Path.of("/" + NAME), Path.of("/var/lib", NAME), host.resolve("a")))
                .noneMatch(Files::exists);
        assertThat(Files.readString(Path.of("/proc/self/mountinfo"))).doesNotContain(directory.toString());
    }

    @Test
    void shouldShowTheSameTreeToExecAndChecksAndReleaseItAfterwards() throws Exception {
        var started = agent.events.started(agent.launch(
                with(as("nobody", "echo ready; sleep 600"), new Volume(data.toString(), "/" + NAME, true))));
        TaskOutput.awaitLine(agent.sandbox(started.containerId()).resolve("stdout"));
        var config = agent.launched.getLast();
        var namespace = Files.readSymbolicLink(Path.of("/proc/" + started.pid() + "/ns/mnt"));
        var read = "cat /%s/file".formatted(NAME);

        var exec = agent.runtime.exec(config, started.pid(), ExecResult.shell(read, Optional.empty()));
        var check = agent.plugins.probes().run(config, CommandInfo.shell(read, Map.of()), Duration.ofSeconds(60));

        assertThat(ExecResult.of(exec).stdout()).isEqualTo("content\n");
        assertThat(check.problem()).isEmpty();
        assertThat(isOpen(namespace)).isTrue();
        agent.runtime.signal(started.containerId(), 9);
        Await.until("the namespace is closed", () -> !isOpen(namespace));
    }

    @Test
    void shouldEnterTheNamespaceAfterTheAgentIsGone() throws Exception {
        var home = directory.resolve("b");
        var gate = directory.resolve("gate");
        var slow = new Isolator() {
            @Override
            public String name() {
                return "slow";
            }

            @Override
            public Preparation prepare(Launch launch) {
                var script = "until test -e \"$0\"; do sleep 0.01; done; exec \"$@\"";
                return Preparation.Isolation.execPrefix(
                        List.of("/bin/sh", "-c", script, gate.toString()), launch.limits());
            }
        };
        var config = ProcessConfig.in(home.resolve("keeper")).with(HostUsers.named());
        var gone = new ExtendedRuntime(
                home, Duration.ofSeconds(60), plugins -> new ProcessContainerizer(config, List.of(slow), plugins));
        try {
            ContainerEvent.Started started;
            try (gone) {
                var task = shell("echo $(cat /%s/file; ls /proc/self/fd)".formatted(NAME));
                gone.recover(List.of());
                started = gone.events.started(gone.launch(with(task, new Volume(data.toString(), "/" + NAME, true))));
            }

            Files.createFile(gate);

            Await.until("the task exits", () -> ProcessHandle.of(started.pid()).isEmpty());
            assertThat(gone.sandbox(started.containerId()).resolve("stderr")).isEmptyFile();
            // Descriptor 3 is the directory that ls reads.
            assertThat(gone.sandbox(started.containerId()).resolve("stdout")).hasContent("content 0 1 2 3");
        } finally {
            KeeperContainers.end(home, gone.launched);
        }
    }

    @Test
    void shouldLetATaskWithItsOwnRootCreateUserNamespaces() throws Exception {
        assumeTrue(new ProcessBuilder("unshare", "--user", "true").start().waitFor() == 0, "Needs user namespaces.");

        assertThat(agent.output(with(
                        shell("unshare --user cat /%s/file".formatted(NAME)),
                        new Volume(data.toString(), "/" + NAME, true))))
                .containsExactly("content");
    }

    @Test
    void shouldDisableSetuidProgramsOnlyForATaskThatMountsItsOwnFiles() throws Exception {
        var report = "grep NoNewPrivs /proc/self/status";

        assertThat(agent.output(with(as("nobody", report), new Volume("own", "/" + NAME, false))))
                .containsExactly("NoNewPrivs:\t1");
        assertThat(agent.output(with(as("nobody", report), new Volume(data.toString(), "/" + NAME, false))))
                .isEqualTo(agent.output(as("nobody", report)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/var", "/var/lib", "/var/lib/extrausers", "/var/lib/sss/pipes"})
    void shouldKeepOwnFilesOutOfAccountDatabases(String target) {
        assertThat(agent.failure(with(as("nobody", ":"), new Volume("own", target, false))))
                .contains("programs that run as root use");
    }

    @Test
    void shouldKeepOwnFilesOffTheProgramOfAnExecPrefix() throws Exception {
        var tools = Files.createDirectory(directory.resolve("tools"));
        var wrapper = Files.copy(Path.of("/usr/bin/env"), tools.resolve("env"));
        agent.put("test", launch -> launch.unchanged().withExecPrefix(List.of(wrapper.toString())));

        assertThat(agent.failure(with(as("nobody", ":"), new Volume("own", tools.toString(), false))))
                .contains("programs that run as root use '%s'".formatted(wrapper));
    }

    @Test
    void shouldNotFollowALinkThatAppearsAfterValidation() throws Exception {
        var link = Files.createSymbolicLink(directory.resolve("swapped"), Path.of("data"));
        agent.output(shell(":"));
        var container = agent.launched.getLast();
        var namespaces = new MountNamespace(directory.resolve("staging"));

        for (var mount : List.of(
                new Mount(data.toString(), link.toString(), false),
                new Mount(link.toString(), data.toString(), false))) {
            assertThatThrownBy(() -> namespaces.prefix(container, Map.of(), List.of(mount), Optional.empty()))
                    .hasMessageContaining("the path contains a link");
        }
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldRestoreAMountAfterTheHostReplacesTheFile() throws Exception {
        var system = Files.createTempFile(Path.of("/run"), NAME, "");
        try {
            agent.put(
                    "test", launch -> launch.unchanged().withMount(new Mount(data + "/file", system.toString(), true)));
            var started = agent.events.started(agent.launch(shell("echo ready; exec sleep 600")));
            TaskOutput.awaitLine(agent.sandbox(started.containerId()).resolve("stdout"));
            var inTask = Path.of("/proc/" + started.pid() + "/root" + system);

            Files.move(Files.createTempFile(Path.of("/run"), NAME, ""), system, StandardCopyOption.ATOMIC_MOVE);

            Await.until("the mount is back", () -> Files.readString(inTask).equals("content\n"));
            assertThat(system).isEmptyFile();
        } finally {
            Files.delete(system);
        }
    }

    @Test
    void shouldRejectAMountPointInAHugeDirectory() throws Exception {
        var huge = Files.createDirectory(directory.resolve("huge"));
        for (int i = 0; i <= MountTree.MIRROR_ENTRIES_MAX; i++) {
            Files.createLink(huge.resolve("f" + i), data.resolve("file"));
        }

        assertThat(agent.failure(with(shell(":"), new Volume(data.toString(), huge + "/new", true))))
                .contains("more than 4096 entries", "Create it on the host");
    }

    @Test
    void shouldNameTheFixIfTheUserCannotReachTheAgentsData() throws Exception {
        var closed = Files.setAttribute(Files.createDirectory(directory.resolve("a/closed")), "unix:mode", 0700);
        var volume = new Volume(writable(closed.resolve("volume")).toString(), "/" + NAME, false);

        var id = agent.launch(with(as("nobody", "true"), volume));

        assertThat(agent.events.failed(id).toString()).contains("cannot access", "--data outside /root");
    }

    private static boolean isOpen(Path target) {
        try (var descriptors = Files.list(Path.of("/proc/self/fd"))) {
            return descriptors.anyMatch(descriptor -> {
                try {
                    return Files.readSymbolicLink(descriptor).equals(target);
                } catch (IOException closed) {
                    return false;
                }
            });
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static Path writable(Path path) throws IOException {
        return Files.setPosixFilePermissions(Files.createDirectory(path), PosixFilePermissions.fromString("rwxrwxrwx"));
    }

    private static TaskInfoBuilder as(String user, String line) {
        return shell("").command(CommandInfo.shell(line, Map.of()).as(Optional.of(user)));
    }

    private static TaskInfoBuilder with(TaskInfoBuilder task, Volume... volumes) {
        return task.container(Optional.of(ContainerInfo.process(List.of(volumes), List.of(), List.of())));
    }
}
