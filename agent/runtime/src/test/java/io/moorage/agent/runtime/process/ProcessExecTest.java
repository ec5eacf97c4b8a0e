package io.moorage.agent.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.moorage.agent.runtime.HandedOver;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.contract.TaskOutput;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TerminalSize;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.testkit.runtime.ExecResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command has the restrictions that wrappers gave its task. */
@Tag("root")
@Timeout(60)
class ProcessExecTest {
    private static final String WRAPPER =
            "prlimit --nofile=77:88 unshare --pid --net --ipc --uts --mount-proc --fork --kill-child setpriv --bounding-set=-sys_admin,-net_raw --no-new-privs";
    private static final String DESCRIBE =
            "echo $(id; pwd; echo $A; ulimit -n; readlink /proc/self/ns/*; grep -E '^(Cap|NoNewPrivs)' /proc/self/status; ls /proc/self/fd)";

    @TempDir
    Path sandbox;

    private final List<Process> tasks = new ArrayList<>();

    @BeforeAll
    static void requireNamespaces() throws Exception {
        assumeTrue(
                new ProcessBuilder("sh", "-c", WRAPPER + " true").start().waitFor() == 0, "Cannot create namespaces.");
    }

    @AfterEach
    void killTasks() {
        for (var task : tasks) {
            task.descendants().forEach(ProcessHandle::destroyForcibly);
            task.destroyForcibly();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"root", "nobody"})
    void shouldSeeExactlyWhatTheTaskSees(String user) throws IOException {
        var result = ExecResult.of(exec(WRAPPER, user, ExecResult.shell(DESCRIBE + " >/dev/stdout", Optional.empty())));

        assertThat(result.stderr()).isEmpty();
        assertThat(result.stdout().strip())
                .contains(user, "a 77", "NoNewPrivs: 1")
                .isEqualTo(TaskOutput.awaitLine(sandbox.resolve("seen")));
    }

    @Test
    void shouldLetACommandInAPidNamespaceHandleCtrlC() throws IOException {
        var process = exec(
                WRAPPER,
                "nobody",
                ExecResult.shell(
                        "trap 'exit 5' INT; echo >ready; while :; do sleep 0.05; done",
                        Optional.of(new TerminalSize(1, 1))));
        TaskOutput.awaitLine(sandbox.resolve("ready"));

        process.write(new byte[] {3});

        assertThat(ExecResult.of(process).exit()).isEqualTo(new ExitStatus.Exited(5));
    }

    @Test
    void shouldNotEnterAUserNamespaceAsRoot() {
        assertThatThrownBy(() ->
                        exec("unshare --map-root-user --mount", "root", ExecResult.shell("true", Optional.empty())))
                .hasMessage("the task has its own user namespace");
    }

    /** Starts a task and enters it at once, while its wrappers may still be starting. */
    private ExecProcess exec(String wrapper, String userName, ExecRequest request) throws IOException {
        Files.setPosixFilePermissions(sandbox, PosixFilePermissions.fromString("rwxrwxrwx"));
        var script = DESCRIBE + " >seen; sleep 600";
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .command(CommandInfo.shell(script, Map.of()).as(Optional.of(userName)))
                .build();
        var user = HostUsers.named().of(task);
        var environment = Map.of("A", "a", "PATH", "/usr/bin:/bin");
        var command = List.of("sh", "-c", script);
        var start = user.map(who -> who.running(command, environment)).orElse(HandedOver.of("", command, environment));
        var builder = new ProcessBuilder(wrapper.split(" ", -1)).directory(sandbox.toFile());
        builder.command().addAll(start.argv());
        builder.environment().putAll(start.environment());
        tasks.add(builder.start());
        var config = new ContainerConfig(
                new ContainerId("c"),
                new FrameworkId("f"),
                task,
                sandbox.toString(),
                new TreeMap<>(),
                UUID.randomUUID().toString());
        return new ProcessExec(config, tasks.getLast().pid(), user, Map.of(), request);
    }
}
