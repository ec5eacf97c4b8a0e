package io.moorage.agent.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.contract.BuiltInRuntimeContract;
import io.moorage.agent.runtime.contract.TaskOutput;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.Resources;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.containerizer.SigtermScope;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.isolation.Preparation.Isolation;
import io.moorage.api.task.SettingVariables;
import io.moorage.testing.Await;
import io.moorage.testing.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plain processes without any isolation, as an unprivileged agent runs them; a real keeper. */
@Tag("scenarios")
@Tag("system")
class ProcessContainerizerTest extends BuiltInRuntimeContract {
    /** Holds the keeper that the tests of a class share, because starting its JVM takes longer than most of them. */
    @TempDir
    private static Path shared;

    Path keeperParent = shared;

    @AfterAll
    static void endSharedKeeper() {
        KeeperContainers.end(shared, List.of());
    }

    /** For a test that stops the keeper or depends on its state. */
    private void useOwnKeeper() {
        keeperParent = directory;
        reopen(List.of());
    }

    @Override
    protected Containerizer open() {
        var config = ProcessConfig.in(keeperParent.resolve("keeper")).with(HostUsers.named());
        return new ProcessContainerizer(config, isolators());
    }

    protected List<Isolator> isolators() {
        return List.of();
    }

    @Override
    protected Optional<ContainerInfo> container() {
        return Optional.empty();
    }

    @Override
    protected void endAll(List<ContainerConfig> all) {
        containerizer.close();
        KeeperContainers.end(directory, all);
        KeeperContainers.clear(shared);
    }

    /** A process without cgroup that left the session of a container whose token nobody knows is out of reach. */
    @Override
    protected int straysOfUnknown() {
        return 1;
    }

    @Test
    void shouldKillALeftoverDaemonWhenTheFirstProcessExitsIfTheTaskAsksForIt() {
        // given: a daemon that gets no SIGTERM
        var mark = mark();
        var task = config(
                CommandInfo.shell(
                        "setsid sh -c 'echo ready; exec sleep %1$s' & exec sleep %1$s".formatted(mark),
                        Map.of(SigtermScope.VARIABLE, SigtermScope.SESSION, SettingVariables.KILL_LEFTOVERS, "true")),
                path(),
                Resources.of(0.1, 64, 0));
        containerizer.launch(task);
        TaskOutput.awaitLine(Path.of(task.sandbox(), "stdout"));

        // when
        containerizer.signal(task.containerId(), SIGTERM);

        // then
        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Signalled(SIGTERM));
        Await.until("the daemon is gone", () -> Processes.withArgument(mark).isEmpty());
    }

    @Test
    void shouldLeaveNoProcessAfterShutdown() throws Exception {
        // given: a slow worker, and an orphan that has no token, left the session and ignores SIGTERM
        useOwnKeeper();
        var mark = mark();
        var task = shell("""
                (setsid sh -c 'trap "sleep 0.2; touch finished; exit" TERM; sleep %1$s & wait' &)
                (trap '' TERM; setsid env -i /bin/sleep %1$s &)
                sleep %1$s
                """.formatted(mark));
        containerizer.launch(task);
        long pid = events.started(task.containerId()).pid();
        Await.until("all processes run", () -> Processes.withArgument(mark).size() == 3);
        containerizer.close();

        // when
        int stopped = new ProcessShutdown(
                        List.of(new ProcessShutdown.Task(task.token(), pid, Duration.ofSeconds(2))),
                        KeeperContainers.keeper(keeperParent),
                        Duration.ZERO)
                .run();

        // then
        assertThat(stopped).isEqualTo(1);
        assertThat(Processes.withArgument(mark)).isEmpty();
        assertThat(Path.of(task.sandbox(), "finished")).exists();
    }

    @Test
    void shouldGiveProgramExactlyTheEnvironmentGiven() throws IOException {
        // given
        var environment = new TreeMap<>(Map.of("A", "1", "PWD", "/given", "with.dot", "x y", "SHLVL", "41"));
        var program = new CommandInfo(false, "/usr/bin/env", List.of("env"), new TreeMap<>());
        var task = config(program, environment, Resources.of(0.1, 64, 0));

        // when
        containerizer.launch(task);
        events.exited(task.containerId());

        // then
        assertThat(Files.readAllLines(Path.of(task.sandbox(), "stdout")))
                .containsExactlyInAnyOrder(
                        "A=1", "PWD=/given", "with.dot=x y", "SHLVL=41", "MOORAGE_TASK_TOKEN=" + task.token());
    }

    /** What was fetched for that user may be a trap for who opens it with more rights. */
    @Test
    @Tag("root")
    void shouldRunATaskWithTheRightsOfItsUserAlone() throws IOException {
        // given
        assumeRoot();
        var line = "id -un; id -Gn | grep -w root; touch mine; cat /etc/shadow; echo at last";
        var task = config(as("nobody", line), path(), Resources.of(0.1, 64, 0));
        var sandbox = Files.createDirectories(Path.of(task.sandbox()));
        Files.setPosixFilePermissions(sandbox, PosixFilePermissions.fromString("rwxrwxrwx"));
        var secret = Files.writeString(directory.resolve("secret"), "secret");
        Files.createSymbolicLink(sandbox.resolve("stdout"), secret);

        // when
        containerizer.launch(task);
        var exit = events.exited(task.containerId()).exit();

        // then
        assertThat(exit).isEqualTo(new ExitStatus.Exited(0));
        assertThat(Files.readAllLines(sandbox.resolve("stdout"))).containsExactly("nobody", "at last");
        assertThat(Files.readString(sandbox.resolve("stderr"))).contains("/etc/shadow");
        assertThat(Files.getOwner(sandbox.resolve("mine")).getName()).isEqualTo("nobody");
        assertThat(Files.getOwner(sandbox.resolve("stdout")).getName()).isEqualTo("nobody");
        assertThat(secret).hasContent("secret");
    }

    /** Shells and loaders heed some variables, and those that run before the task is its user's are root. */
    @Test
    @Tag("root")
    void shouldHeedVariablesOfATaskWithTheRightsOfItsUserAlone() throws Exception {
        // given
        assumeRoot();
        var program = new CommandInfo(false, "/usr/bin/env", List.of("env"), new TreeMap<>()).as(Optional.of("nobody"));
        var environment = new TreeMap<>(Map.of(
                "LD_PRELOAD", "/no/such/library.so",
                "SHELLOPTS", "xtrace",
                "PS4", "$(id -un >&2)",
                "with.dot", "x y",
                "TWO_LINES", "1\n2",
                "PWD", "/given"));
        var task = config(program, environment, Resources.of(0.1, 64, 0));

        // when
        containerizer.launch(task);
        events.exited(task.containerId());

        // then
        assertThat(Files.readAllLines(Path.of(task.sandbox(), "stdout")))
                .containsExactlyInAnyOrder(
                        "LD_PRELOAD=/no/such/library.so",
                        "SHELLOPTS=xtrace",
                        "PS4=$(id -un >&2)",
                        "with.dot=x y",
                        "TWO_LINES=1",
                        "2",
                        "PWD=/given",
                        "MOORAGE_TASK_TOKEN=" + task.token());
        assertThat(Files.readAllLines(Path.of(task.sandbox(), "stderr")))
                .as("the loader complains for the two programs that run as that user")
                .hasSize(2)
                .allMatch(line -> line.contains("LD_PRELOAD"));
    }

    @Test
    @Tag("root")
    void shouldGiveTheSandboxToTheUserOfItsTask() throws IOException {
        // given
        assumeRoot();
        var task = config(as("nobody", "true"), path(), Resources.of(0.1, 64, 0));

        // when
        containerizer.launch(task);
        events.exited(task.containerId());

        // then
        var sandbox = Path.of(task.sandbox());
        assertThat(Files.getOwner(sandbox).getName()).isEqualTo("nobody");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(sandbox)))
                .isEqualTo("rwxr-x---");
    }

    @Test
    @Tag("root")
    void shouldGiveVolumesToTheUserOfTheirTaskAlone() throws IOException {
        // given
        assumeRoot();
        var volume = Files.createDirectory(directory.resolve("volume"));
        var plain = config(as("nobody", "echo kept >data/file"), path(), Resources.of(0.1, 64, 0));
        var task = new ContainerConfig(
                plain.containerId(),
                plain.frameworkId(),
                plain.task(),
                plain.sandbox(),
                List.of(new ContainerConfig.MountedVolume(volume.toString(), "data")),
                plain.environment(),
                plain.token());
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));

        // when
        containerizer.launch(task);
        events.exited(task.containerId());

        // then
        assertThat(volume.resolve("file")).hasContent("kept");
        assertThat(Files.getOwner(volume).getName()).isEqualTo("nobody");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(volume)))
                .isEqualTo("rwxr-x---");
    }

    @Test
    @Tag("root")
    void shouldSayThatThereIsNoSuchUser() {
        // given
        assumeRoot();
        var task = config(as("nosuchuser", "true"), path(), Resources.of(0.1, 64, 0));

        // when
        containerizer.launch(task);

        // then
        assertThat(events.failed(task.containerId()).sentence()).contains("No such user 'nosuchuser' on this host");
    }

    /** Other tasks of that user may write to the sandbox, too, also while this one starts. */
    @Test
    @Tag("root")
    void shouldNotBeLedAstrayByALinkThatIsPutWhereItsOutputGoes() throws IOException {
        // given
        assumeRoot();
        var secret = Files.writeString(directory.resolve("secret"), "secret");
        containerizer.close();
        var config = ProcessConfig.in(keeperParent.resolve("keeper")).with(HostUsers.named());
        containerizer = new ProcessContainerizer(config, List.of(new LinkingOutput(secret)));
        containerizer.recover(List.of(), events);
        var task = config(as("nobody", "echo not to be here"), path(), Resources.of(0.1, 64, 0));

        // when
        containerizer.launch(task);
        events.exited(task.containerId());

        // then
        assertThat(secret).hasContent("secret");
    }

    /** Stands for another task of the same user. */
    private record LinkingOutput(Path target) implements Isolator {
        @Override
        public String name() {
            return "linking-output";
        }

        @Override
        public Preparation prepare(Launch launch) {
            var stdout = Path.of(launch.config().sandbox(), "stdout");
            try {
                Files.deleteIfExists(stdout);
                Files.createSymbolicLink(stdout, target);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return Isolation.none(launch.limits());
        }
    }

    private static void assumeRoot() {
        assumeThat(ProcessHandle.current().info().user())
                .as("only root can become somebody else")
                .contains("root");
    }

    private static CommandInfo as(String user, String line) {
        return CommandInfo.shell(line, Map.of()).as(Optional.of(user));
    }

    @Test
    void shouldKeepSandboxFromOthers() throws IOException {
        // given
        var task = shell("true");

        // when
        containerizer.launch(task);
        events.exited(task.containerId());

        // then
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(Path.of(task.sandbox()))))
                .isEqualTo("rwxr-x---");
    }

    @Test
    void shouldKeepTasksWhenKeeperIsKilled() throws IOException {
        // given
        useOwnKeeper();
        var task = shell("while [ ! -e go ]; do sleep 0.02; done; exit 5");
        containerizer.launch(task);
        long pid = events.started(task.containerId()).pid();
        var keeper = KeeperContainers.keeper(keeperParent).orElseThrow();

        // when
        keeper.destroyForcibly();
        Await.until(
                "another keeper is there",
                () -> KeeperContainers.keeper(keeperParent)
                        .filter(next -> next.isAlive() && next.pid() != keeper.pid())
                        .isPresent());
        boolean ranOn = ProcessHandle.of(pid).isPresent();
        var next = shell("exit 6");
        containerizer.launch(next);
        var nextExit = events.exited(next.containerId()).exit();
        go(task);

        // then
        assertThat(ranOn).isTrue();
        assertThat(nextExit).isEqualTo(new ExitStatus.Exited(6));
        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Unknown());
        assertThat(events.of(task.containerId())).hasSize(2);
    }

    /** Its output is a pipe that nobody reads, so that its process hangs before it is its program, and the keeper in the spawn. */
    @Test
    void shouldNotStartAgainWhatAKilledKeeperWasAboutToStart() throws Exception {
        // given
        useOwnKeeper();
        var task = shell("echo once; exec sleep " + mark());
        var output = Files.createDirectories(Path.of(task.sandbox())).resolve("stdout");
        new ProcessBuilder("mkfifo", output.toString()).start().onExit().join();
        containerizer.launch(task);
        Await.until("the keeper is in the spawn", () -> spawned().isPresent());
        var keeper = KeeperContainers.keeper(keeperParent).orElseThrow();
        long pid = spawned().orElseThrow().pid();

        // when
        keeper.destroyForcibly();
        Await.until(
                "another keeper is there",
                () -> KeeperContainers.keeper(keeperParent)
                        .filter(next -> next.isAlive() && next.pid() != keeper.pid())
                        .isPresent());
        try (var reader = Files.newBufferedReader(output)) {
            assertThat(reader.readLine()).isEqualTo("once");

            // then
            assertThat(events.started(task.containerId()).pid()).isEqualTo(pid);
            assertThat(spawned()).isEmpty();
        }
    }

    private Optional<ProcessHandle> spawned() {
        return KeeperContainers.keeper(keeperParent).stream()
                .flatMap(ProcessHandle::children)
                .findFirst();
    }

    @Test
    void shouldAdoptWhenAgentAndKeeperAreGone() throws IOException {
        // given
        useOwnKeeper();
        var task = shell("while [ ! -e go ]; do sleep 0.02; done");
        containerizer.launch(task);
        long pid = events.started(task.containerId()).pid();
        var keeper = KeeperContainers.keeper(keeperParent).orElseThrow();

        // when
        containerizer.close();
        keeper.destroyForcibly();
        Await.until("the keeper is gone", () -> !keeper.isAlive());
        reopen(List.of(task));

        // then
        assertThat(events.started(task.containerId()).pid()).isEqualTo(pid);
        go(task);
        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Unknown());
    }

    @Test
    void shouldFailLaunchesAndStayUsableWhenNoKeeperCanBeStarted() throws IOException {
        // given
        useOwnKeeper();
        Files.writeString(directory.resolve("keeper"), "a file where the keeper's directory should be");
        var task = shell("true");

        // when
        containerizer.launch(task);
        var failed = events.failed(task.containerId());
        Files.delete(directory.resolve("keeper"));
        var next = shell("true");
        containerizer.launch(next);

        // then
        assertThat(failed.sentence()).contains("the keeper cannot be reached");
        assertThat(events.exited(next.containerId()).exit()).isEqualTo(new ExitStatus.Exited(0));
    }

    @Test
    void shouldForgetRemovedContainerSoThatKeeperEnds() {
        // given
        useOwnKeeper();
        var task = shell("true");
        containerizer.launch(task);
        events.exited(task.containerId());
        var keeper = KeeperContainers.keeper(keeperParent).orElseThrow();

        // when
        containerizer.remove(task.containerId());
        boolean ended = ((ProcessContainerizer) containerizer).endIdleKeeper();

        // then
        assertThat(ended).isTrue();
        Await.until("the keeper ended", () -> !keeper.isAlive());
    }

    @Test
    void shouldKeepKeeperThatHasTasks() {
        // given
        useOwnKeeper();
        var task = shell("sleep " + mark());
        containerizer.launch(task);
        events.started(task.containerId());

        // when
        boolean ended = ((ProcessContainerizer) containerizer).endIdleKeeper();

        // then
        assertThat(ended).isFalse();
        assertThat(events.of(task.containerId())).hasOnlyElementsOfType(ContainerEvent.Started.class);
    }

    @Test
    void shouldTakeNoMoreContainersThanItsBound() {
        // given
        useOwnKeeper();
        var missing = new CommandInfo(false, "/no/such/program", List.of(), new TreeMap<>());
        for (int i = 0; i < ProcessContainerizer.CONTAINERS_MAX; i++) {
            containerizer.launch(config(missing, new TreeMap<>(), Resources.NONE));
        }
        var tooMany = shell("true");

        // when
        containerizer.launch(tooMany);

        // then
        assertThat(events.failed(tooMany.containerId()).sentence()).contains("reached its container limit (4000)");
    }

    @Test
    void shouldDestroyTaskThatKeeperStartsForNobody() throws IOException {
        // given
        useOwnKeeper();
        var task = shell("true");
        containerizer.launch(task);
        events.exited(task.containerId());
        var late = shell("sleep " + mark());

        // when
        var pid = KeeperContainers.start(directory, late);

        // then
        Await.until("it ended", () -> ProcessHandle.of(pid).isEmpty());
        assertThat(events.of(late.containerId())).isEmpty();
    }
}
