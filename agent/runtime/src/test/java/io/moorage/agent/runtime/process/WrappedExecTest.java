package io.moorage.agent.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.extension.ExtendedRuntime;
import io.moorage.api.CommandInfo;
import io.moorage.api.ExitStatus;
import io.moorage.testing.Await;
import io.moorage.testkit.runtime.ExecResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands in process tasks that an isolator's command prefix has put into namespaces. */
@Tag("gate")
@Tag("root")
@Tag("isolation")
class WrappedExecTest {
    private static final String SCRIPT =
            "id -u; nice; readlink /proc/self/ns/net /proc/self/ns/mnt /proc/self/ns/user; grep CapEff /proc/self/status; test -w /var/tmp; echo $?";

    @ParameterizedTest
    @CsvSource({
        "root, 0, bwrap --ro-bind / / --dev /dev --proc /proc --unshare-net --unshare-pid --cap-drop ALL --",
        "root, 0, /usr/bin/unshare --net --mount",
        "nobody, 65534, bwrap --ro-bind / / --dev /dev --proc /proc --unshare-net --unshare-pid --",
        "nobody, 0, bwrap --ro-bind / / --dev /dev --proc /proc --unshare-net --unshare-user --uid 0 --",
        "nobody, 0, unshare --map-root-user --net --mount"
    })
    void shouldHaveTheTasksRestrictions(String user, int uid, String prefix, @TempDir Path directory) throws Exception {
        Files.setAttribute(directory, "unix:mode", 0755);
        var config = ProcessConfig.in(directory.resolve("keeper")).with(HostUsers.named());
        var agent = new ExtendedRuntime(
                        directory, Await.TIMEOUT, plugins -> new ProcessContainerizer(config, List.of(), plugins))
                .recover(List.of());
        try {
            agent.put("wrapper", launch -> launch.unchanged().withCommandPrefix(List.of(prefix.split(" ", -1))));
            agent.put("other", launch -> launch.unchanged().withCommandPrefix(List.of("/usr/bin/nice", "-n", "3")));
            var id = agent.launch(ExtendedRuntime.shell("")
                    .command(CommandInfo.shell(SCRIPT + "; exec sleep 600", Map.of())
                            .as(Optional.of(user))));
            long pid = agent.events.started(id).pid();
            var seen = Await.until(
                    "the task has described itself",
                    () -> Files.readString(agent.sandbox(id).resolve("stdout")),
                    text -> text.lines().count() == 7);

            var result = ExecResult.of(
                    agent.runtime.exec(agent.launched.getFirst(), pid, ExecResult.shell(SCRIPT, Optional.empty())));

            assertThat(result).isEqualTo(new ExecResult(seen, "", new ExitStatus.Exited(0)));
            assertThat(seen)
                    .startsWith(uid + "\n")
                    .doesNotContain(
                            Files.readSymbolicLink(Path.of("/proc/self/ns/net")).toString());
            if (uid != 0) {
                // For a task that an agent of 0.5 started, the stored wrapper still has the prefix.
                var repeated = ExecResult.shell(prefix + " id -un", Optional.empty());
                assertThat(ExecResult.of(agent.runtime.exec(agent.launched.getFirst(), pid, repeated)))
                        .isEqualTo(new ExecResult(user + "\n", "", new ExitStatus.Exited(0)));
            }
            var sleeper = agent.runtime.exec(
                    agent.launched.getFirst(), pid, ExecResult.shell("exec sleep 601", Optional.empty()));
            var command = Await.until("the command runs", () -> sleeping(sleeper.pid()), Optional::isPresent);
            assertThat(command.orElseThrow().info().user()).contains(user);
            sleeper.signal(9);
            ExecResult.of(sleeper);
        } finally {
            agent.close();
            KeeperContainers.end(directory, agent.launched);
        }
    }

    @Test
    void shouldNotRunAProgramWithAllCapabilitiesFromFilesThatTheTaskCanWrite(@TempDir Path directory) throws Exception {
        Files.setAttribute(directory, "unix:mode", 0755);
        var config = ProcessConfig.in(directory.resolve("keeper")).with(HostUsers.named());
        var agent = new ExtendedRuntime(
                        directory, Await.TIMEOUT, plugins -> new ProcessContainerizer(config, List.of(), plugins))
                .recover(List.of());
        try {
            var prefix = "bwrap --ro-bind / / --dev /dev --tmpfs /etc --unshare-user --uid 0 --";
            agent.put("wrapper", launch -> launch.unchanged().withCommandPrefix(List.of(prefix.split(" ", -1))));
            var id = agent.launch(ExtendedRuntime.shell("")
                    .command(CommandInfo.shell("exec sleep 600", Map.of()).as(Optional.of("nobody"))));
            long pid = agent.events.started(id).pid();

            assertThatIOException()
                    .isThrownBy(() -> agent.runtime.exec(
                            agent.launched.getFirst(), pid, ExecResult.shell("true", Optional.empty())))
                    .withMessageContaining("its own root file system");
        } finally {
            agent.close();
            KeeperContainers.end(directory, agent.launched);
        }
    }

    private static Optional<ProcessHandle> sleeping(long pid) {
        return ProcessHandle.of(pid).stream()
                .flatMap(first -> Stream.concat(Stream.of(first), first.descendants()))
                .filter(one -> one.info().command().orElse("").endsWith("/sleep"))
                .findFirst();
    }
}
