package io.moorage.agent.runtime.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.isolation.ContainerUsage;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TerminalSize;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.containerizer.SigtermScope;
import io.moorage.testing.Await;
import io.moorage.testing.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What every {@link Containerizer} promises. A test of one extends this; its tasks need {@code /bin/sh}, {@code sleep} and {@code setsid}. */
public abstract class ContainerizerContract {
    protected static final int SIGTERM = 15;
    protected static final int SIGKILL = 9;

    /** Numbers the containers of all tests, which may share a keeper. */
    private static final AtomicInteger CONTAINERS = new AtomicInteger();

    /** Short: a socket may lie in it. */
    @TempDir(cleanup = org.junit.jupiter.api.io.CleanupMode.ALWAYS)
    protected Path directory;

    protected Events events = new Events();
    protected Containerizer containerizer;
    private final Map<ContainerId, ContainerConfig> launched = new HashMap<>();

    /** A containerizer on what an earlier one, closed by now, left in {@link #directory}. */
    protected abstract Containerizer open();

    /** How a task has to look so that this containerizer accepts it. */
    protected abstract Optional<ContainerInfo> container();

    /** Ends whatever the test left running; the containerizer is closed afterwards. */
    protected abstract void endAll(List<ContainerConfig> all);

    @BeforeEach
    void openFirst() {
        containerizer = open();
        containerizer.recover(List.of(), events);
    }

    @AfterEach
    void endAll() {
        endAll(List.copyOf(launched.values()));
        containerizer.close();
    }

    @Test
    void shouldTellExitCodeWhenTaskExits() {
        // given
        var task = shell("exit 7");

        // when
        containerizer.launch(task);

        // then
        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Exited(7));
        assertThat(events.of(task.containerId()))
                .hasExactlyElementsOfTypes(ContainerEvent.Started.class, ContainerEvent.Exited.class);
    }

    @Test
    void shouldLetAContainerUseTheMemoryThatItHasGrownTo() throws Exception {
        // given
        var line =
                "while [ ! -e ${MESOS_SANDBOX:-.}/go ]; do sleep 0.02; done; dd if=/dev/zero of=/dev/null bs=64M count=1";
        var small = config(CommandInfo.shell(line, Map.of()), path(), Resources.of(0.1, 16, 0));
        containerizer.launch(small);
        events.started(small.containerId());
        var grown = new CountDownLatch(1);

        // when
        containerizer.grow(small.withTask(small.task().with(Resources.of(0.2, 128, 0))), grown::countDown);
        assertThat(grown.await(1, TimeUnit.MINUTES)).isTrue();
        Files.createFile(Path.of(small.sandbox(), "go"));

        // then
        assertThat(events.exited(small.containerId()).exit()).isEqualTo(new ExitStatus.Exited(0));
    }

    @Test
    void shouldRunCommandsInARunningContainerAndLeaveNoProcess() throws IOException {
        // given
        var task = shell("sleep 600");
        containerizer.launch(task);
        long pid = events.started(task.containerId()).pid();
        var left = "600." + pid;

        // when
        var piped = containerizer.exec(
                task,
                pid,
                ExecResult.shell(
                        "setsid sleep " + left + " >/dev/null 2>&1 & cat; echo e >&2; exit 3", Optional.empty()));
        piped.write(new byte[] {0, -1, 10});
        piped.closeInput();
        var onTerminal = containerizer.exec(
                task, pid, ExecResult.shell("read x; stty size </dev/tty", Optional.of(new TerminalSize(24, 80))));
        onTerminal.resize(new TerminalSize(50, 132));
        onTerminal.write(new byte[] {10});
        var killed = containerizer.exec(task, pid, ExecResult.shell("exec sleep " + left + "1", Optional.empty()));
        Await.until("the command runs", () -> Processes.withArgument(left + "1").size() == 1);
        var cgroups = Files.readString(Path.of("/proc/" + killed.pid() + "/cgroup"));
        killed.signal(SIGKILL);

        // then
        assertThat(ExecResult.of(piped)).isEqualTo(new ExecResult("\0\377\n", "e\n", new ExitStatus.Exited(3)));
        assertThat(ExecResult.of(onTerminal).stdout()).endsWith("50 132\r\n");
        assertThat(ExecResult.of(killed).exit()).isEqualTo(new ExitStatus.Signalled(SIGKILL));
        assertThat(Path.of("/proc/" + pid + "/cgroup")).hasContent(cgroups);
        Await.until("no process is left", () -> Processes.withArgument(left).isEmpty());
        assertThat(events.of(task.containerId())).hasSize(1);
    }

    @Test
    void shouldTellSignal9FromExitCode137() {
        // given
        var signalled = shell("kill -9 $$");
        var exiting = shell("exit 137");

        // when
        containerizer.launch(signalled);
        containerizer.launch(exiting);

        // then
        assertThat(events.exited(signalled.containerId()).exit()).isEqualTo(ofKillingItself());
        assertThat(events.exited(exiting.containerId()).exit()).isEqualTo(new ExitStatus.Exited(137));
    }

    @Test
    void shouldWriteOutputToSandbox() throws IOException {
        // given
        var task = shell("echo out; echo err >&2");

        // when
        containerizer.launch(task);
        events.exited(task.containerId());

        // then
        assertThat(Path.of(task.sandbox(), "stdout")).hasContent("out");
        assertThat(Path.of(task.sandbox(), "stderr")).hasContent("err");
    }

    @Test
    void shouldGiveEnvironmentAsItWasGiven() throws IOException {
        // given
        var environment =
                new TreeMap<>(Map.of("PLAIN", "1", "WITH_BLANK", "a  b", "QUOTED", "it's \"$HOME\" \\", "EMPTY", ""));
        var task = config(CommandInfo.shell("env", Map.of()), environment, Resources.of(0.1, 64, 0));

        // when
        containerizer.launch(task);
        events.exited(task.containerId());

        // then
        assertThat(Files.readAllLines(Path.of(task.sandbox(), "stdout")))
                .contains("PLAIN=1", "WITH_BLANK=a  b", "QUOTED=it's \"$HOME\" \\", "EMPTY=")
                .contains("MOORAGE_TASK_TOKEN=" + task.token())
                .noneMatch(line -> line.startsWith("JAVA_HOME="));
    }

    @Test
    void shouldStartOnceWhenLaunchedTwice() throws IOException {
        // given
        var task = shell("echo started; while [ ! -e go ]; do sleep 0.02; done");

        // when
        containerizer.launch(task);
        containerizer.launch(task);
        events.started(task.containerId());
        containerizer.launch(task);
        TaskOutput.awaitLine(Path.of(task.sandbox(), "stdout"));
        go(task);
        events.exited(task.containerId());
        containerizer.launch(task);
        var after = shell("true");
        containerizer.launch(after);
        events.exited(after.containerId());

        // then
        assertThat(Path.of(task.sandbox(), "stdout")).hasContent("started");
        assertThat(events.of(task.containerId())).hasSize(2);
    }

    /** PROGRAM exits with 7 at the signal, and with 1 if its own child is signalled. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "1 | PROGRAM; exit $(($? + 10)) | 17",
                "15 | trap : EXIT; (PROGRAM; exit $(($? + 10))); exit $(($? + 10)) | 27",
                "10 | exec PROGRAM | 7",
                "1 | trap 'kill -0 $! && exit 5' HUP; PROGRAM & wait | 5"
            })
    void shouldSignalOnlyTheMainProcess(int signal, String command, int exitCode) throws IOException {
        // given
        var program = "sh -c 'trap \"kill -0 \\$! && exit 7\" $((%d)); sleep 600 & echo ready; wait; exit 1'"
                .formatted(signal);
        var task = shell(command.replace("PROGRAM", program));
        containerizer.launch(task);
        long pid = events.started(task.containerId()).pid();
        TaskOutput.awaitLine(Path.of(task.sandbox(), "stdout"));

        // when
        containerizer.signalMain(task, pid, signal);

        // then
        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Exited(exitCode));
    }

    @Test
    void shouldEndTaskPolitelyWhenSentSigterm() {
        // given
        var task = shell("trap 'exit 3' TERM; echo ready; while true; do sleep 0.02; done");
        containerizer.launch(task);
        TaskOutput.awaitLine(Path.of(task.sandbox(), "stdout"));

        // when
        containerizer.signal(task.containerId(), SIGTERM);

        // then
        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Exited(3));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sh worker.sh",
                "sh worker.sh; touch continued",
                "sh worker.sh & wait",
                "(setsid sh worker.sh &); sleep 600",
                "setsid env -i /bin/sh worker.sh & wait",
                "exec sh worker.sh"
            })
    void shouldLetEveryProcessFinishAfterSigterm(String command) throws IOException {
        // given
        var task = stoppingWorker(command);

        // when
        go(task);
        events.exited(task.containerId());

        // then
        assertThat(Path.of(task.sandbox(), "finished")).exists();
        assertThat(Path.of(task.sandbox(), "continued")).doesNotExist();
    }

    @Test
    void shouldKeepGracePeriodAcrossAgentRestart() throws IOException {
        // given
        var task = stoppingWorker("sh worker.sh & wait");

        // when
        reopen(List.of(task));
        var later = shell("true");
        containerizer.launch(later);
        events.exited(later.containerId());
        go(task);
        events.exited(task.containerId());

        // then
        assertThat(Path.of(task.sandbox(), "finished")).exists();
    }

    @Test
    void shouldKillRemainingProcessesAfterGracePeriod() throws IOException {
        // given
        var mark = mark();
        var task = stoppingWorker("setsid env -i /bin/sh worker.sh %s & wait".formatted(mark));
        assertThat(Processes.withArgument(mark)).isNotEmpty();

        // when
        containerizer.signal(task.containerId(), SIGKILL);

        // then
        events.exited(task.containerId());
        Await.until("nothing is left", () -> Processes.withArgument(mark).isEmpty());
    }

    @Test
    void shouldSpareOtherSessionsIfTheTaskAsksForIt() throws IOException {
        // given a wrapper that, at SIGTERM, asks its worker to finish
        var task = config(
                CommandInfo.shell("exec sh wrapper.sh", Map.of(SigtermScope.VARIABLE, SigtermScope.SESSION)),
                path(),
                Resources.of(0.1, 64, 0));
        var sandbox = Files.createDirectories(Path.of(task.sandbox()));
        Files.writeString(sandbox.resolve("wrapper.sh"), """
                trap 'sleep 0.3; echo >go; wait; exit' TERM
                setsid sh -c 'echo >ready; until [ -e go ]; do sleep 0.02; done; echo >finished' &
                wait
                """);
        containerizer.launch(task);
        TaskOutput.awaitLine(sandbox.resolve("ready"));

        // when
        containerizer.signal(task.containerId(), SIGTERM);
        events.exited(task.containerId());

        // then
        assertThat(sandbox.resolve("finished")).exists();
    }

    /** Launches a command and sends SIGTERM. Returns when its worker is in a handler that waits for {@link #go}. */
    private ContainerConfig stoppingWorker(String command) throws IOException {
        var task = shell(command);
        var sandbox = Files.createDirectories(Path.of(task.sandbox()));
        Files.writeString(sandbox.resolve("worker.sh"), """
                trap 'echo >stopping; until [ -e go ]; do sleep 0.02; done; sleep 0.2 && echo >finished; exit' TERM
                sleep 0.1; echo >ready
                while true; do sleep 0.02; done
                """);
        containerizer.launch(task);
        TaskOutput.awaitLine(sandbox.resolve("ready"));
        containerizer.signal(task.containerId(), SIGTERM);
        TaskOutput.awaitLine(sandbox.resolve("stopping"));
        return task;
    }

    @Test
    void shouldEndWholeTreeWhenKilled() {
        // given
        var mark = mark();
        var task = shell("sleep %1$s & setsid sleep %1$s & (sleep %1$s & wait) & echo ready; wait".formatted(mark));
        containerizer.launch(task);
        TaskOutput.awaitLine(Path.of(task.sandbox(), "stdout"));
        Await.until("all children run", () -> Processes.withArgument(mark).size() == 3);

        // when
        containerizer.signal(task.containerId(), SIGKILL);

        // then
        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Signalled(SIGKILL));
        Await.until("no child runs", () -> Processes.withArgument(mark).isEmpty());
    }

    @Test
    void shouldEndWhatFirstProcessLeftBehind() {
        // given
        var mark = mark();
        var task = shell("sleep %1$s & setsid sleep %1$s & sleep 0.05; exit 0".formatted(mark));

        // when
        containerizer.launch(task);

        // then
        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Exited(0));
        Await.until("nothing is left", () -> Processes.withArgument(mark).isEmpty());
    }

    @Test
    void shouldKillTaskWhoseSignalCameBeforeItsStart() {
        // given
        var task = shell("sleep " + mark());

        // when
        containerizer.launch(task);
        containerizer.signal(task.containerId(), SIGKILL);

        // then
        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Signalled(SIGKILL));
    }

    @Test
    void shouldFailWithSentenceWhenProgramIsMissing() {
        // given
        var command = new CommandInfo(false, "/no/such/program", List.of(), new TreeMap<>());
        var task = config(command, new TreeMap<>(), Resources.of(0.1, 64, 0));

        // when
        containerizer.launch(task);

        // then
        assertThat(events.failed(task.containerId()).sentence()).contains("/no/such/program");
        assertThat(events.of(task.containerId())).hasSize(1);
    }

    @Test
    void shouldAdoptRunningContainerWithSamePid() throws IOException {
        // given
        var task = shell("while [ ! -e go ]; do sleep 0.02; done; exit 5");
        containerizer.launch(task);
        long pid = events.started(task.containerId()).pid();

        // when
        reopen(List.of(task));

        // then
        assertThat(events.started(task.containerId()).pid()).isEqualTo(pid);
        go(task);
        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Exited(5));
    }

    @Test
    void shouldTellExitThatHappenedWhileNobodyWatched() throws IOException {
        // given
        var task = shell("while [ ! -e go ]; do sleep 0.02; done; exit 5");
        containerizer.launch(task);
        long pid = events.started(task.containerId()).pid();

        // when
        containerizer.close();
        go(task);
        Await.until("the task ended", () -> ProcessHandle.of(pid).isEmpty());
        reopen(List.of(task));

        // then: an engine that has not noticed the end yet may say before that the container runs
        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Exited(5));
        assertThat(events.of(task.containerId()).stream().filter(event -> !(event instanceof ContainerEvent.Started)))
                .hasSize(1);
    }

    @Test
    void shouldDestroyContainerThatIsNotKnown() {
        // given
        var mark = mark();
        var task = shell("sleep %1$s & setsid sleep %1$s & wait".formatted(mark));
        containerizer.launch(task);
        events.started(task.containerId());
        Await.until("both children run", () -> Processes.withArgument(mark).size() == 2);

        // when
        reopen(List.of());

        // then
        Await.until("nothing is left", () -> Processes.withArgument(mark).size() <= straysOfUnknown());
        assertThat(events.of(task.containerId())).isEmpty();
    }

    /** How a task ends whose shell sends itself signal 9. */
    protected ExitStatus ofKillingItself() {
        return new ExitStatus.Signalled(SIGKILL);
    }

    @Test
    void shouldBeMeasuredAloneWhileItRuns() {
        // given
        var task = shell("while true; do :; done");

        // when
        containerizer.launch(task);
        long pid = events.started(task.containerId()).pid();

        // then
        Await.until(
                "it has used a processor",
                () -> ContainerUsage.now()
                                .of(pid)
                                .getOrDefault("cpus_user_time_secs", 0)
                                .doubleValue()
                        > 0);
        var usage = ContainerUsage.now().of(pid);
        assertThat(usage.get("processes").intValue()).isBetween(1, 3);
        assertThat(usage.get("mem_rss_bytes").longValue()).isBetween(0L, 64L * 1024 * 1024);
        assertThat(usage.containsKey("mem_total_bytes")).isEqualTo(hasCgroupsOfItsOwn());
    }

    /** The test for runtimes whose containers have cgroups; only these can attribute shared memory to a task. */
    protected final void assertSharedMemoryCountsAsUsed() {
        // given a deleted file in shared memory that the task keeps open
        var task = shell("f=/dev/shm/$MOORAGE_TASK_TOKEN; exec 3>$f; rm $f; head -c 20000000 /dev/zero >&3; sleep 600");

        // when
        containerizer.launch(task);
        long pid = events.started(task.containerId()).pid();

        // then
        Await.until(
                "its shared memory is counted",
                () -> ContainerUsage.now()
                                .of(pid)
                                .getOrDefault("mem_rss_bytes", 0)
                                .longValue()
                        >= 20_000_000);
    }

    protected boolean hasCgroupsOfItsOwn() {
        return false;
    }

    /** How many processes are out of reach when one has left the session of an unknown container. */
    protected int straysOfUnknown() {
        return 0;
    }

    @Test
    void shouldTellThatKnownContainerNeverStarted() {
        // given
        var task = shell("true");

        // when
        reopen(List.of(task));

        // then
        assertThat(events.failed(task.containerId()).sentence())
                .contains(task.containerId().value());
    }

    @Test
    void shouldIgnoreOrdersForWhatHasEnded() {
        // given
        var task = shell("exit 0");
        containerizer.launch(task);
        events.exited(task.containerId());

        // when
        containerizer.signal(task.containerId(), SIGKILL);
        containerizer.remove(task.containerId());
        containerizer.remove(task.containerId());
        containerizer.signal(task.containerId(), SIGKILL);
        containerizer.remove(new ContainerId("never-seen"));
        var after = shell("exit 0");
        containerizer.launch(after);

        // then
        assertThat(events.exited(after.containerId()).exit()).isEqualTo(new ExitStatus.Exited(0));
        assertThat(events.of(task.containerId())).hasSize(2);
    }

    @Test
    void shouldLaunchManyAtOnce() {
        // given
        int count = Boolean.getBoolean("moorage.test.full") ? 100 : 10;
        var tasks = IntStream.range(0, count).mapToObj(i -> shell("exit " + i)).toList();

        // when
        tasks.forEach(containerizer::launch);

        // then
        for (int i = 0; i < tasks.size(); i++) {
            var id = tasks.get(i).containerId();
            assertThat(events.exited(id).exit()).isEqualTo(new ExitStatus.Exited(i));
            assertThat(events.of(id))
                    .hasExactlyElementsOfTypes(ContainerEvent.Started.class, ContainerEvent.Exited.class);
        }
    }

    @Test
    void shouldShowATaskItsPersistentVolume() throws IOException {
        // given
        var volume = Files.createDirectories(directory.resolve("volumes/roles/web/data"));
        var first = withVolume(shell("echo kept > store/deep/file"), volume);
        containerizer.launch(first);
        events.exited(first.containerId());

        // when
        var second = withVolume(shell("cat store/deep/file"), volume);
        containerizer.launch(second);
        events.exited(second.containerId());

        // then
        assertThat(Path.of(second.sandbox(), "stdout")).hasContent("kept");
        assertThat(volume.resolve("file")).hasContent("kept");
    }

    @Test
    void shouldResolveARelativeHostPathInAPersistentVolume() throws IOException {
        // given
        var volume = Files.createDirectories(directory.resolve("volumes/roles/web/data"));
        var plain = shell("echo one > whole/file; echo two > part/file");
        var mounts = List.of(
                new ContainerInfo.Volume("store/deep", "whole", false),
                new ContainerInfo.Volume("store/deep/sub", "part", false));
        var container = new ContainerInfo(
                container().map(ContainerInfo::image).orElse(""),
                ContainerInfo.Network.HOST,
                List.of(),
                mounts,
                container().map(ContainerInfo::parameters).orElse(List.of()),
                false,
                false);
        var task = withVolume(
                plain.withTask(plain.task().toBuilder()
                        .container(Optional.of(container))
                        .build()),
                volume);

        // when
        containerizer.launch(task);
        events.exited(task.containerId());

        // then
        assertThat(volume.resolve("file")).hasContent("one");
        assertThat(volume.resolve("sub/file")).hasContent("two");
    }

    @Test
    void shouldFailATaskWhoseVolumeIsNotThere() {
        // given
        var task = withVolume(shell("true"), directory.resolve("volumes/nowhere"));

        // when
        containerizer.launch(task);

        // then
        assertThat(events.failed(task.containerId()).sentence()).contains("volumes/nowhere");
    }

    private ContainerConfig withVolume(ContainerConfig config, Path volume) {
        var changed = new ContainerConfig(
                config.containerId(),
                config.frameworkId(),
                config.task(),
                config.sandbox(),
                List.of(new ContainerConfig.MountedVolume(volume.toString(), "store/deep")),
                config.environment(),
                config.token());
        launched.put(changed.containerId(), changed);
        return changed;
    }

    /** The agent's next life. */
    protected void reopen(List<ContainerConfig> known) {
        containerizer.close();
        events = new Events();
        containerizer = open();
        containerizer.recover(known, events);
    }

    protected ContainerConfig shell(String line) {
        return config(CommandInfo.shell(line, Map.of()), path(), Resources.of(0.1, 64, 0));
    }

    protected static SortedMap<String, String> path() {
        return new TreeMap<>(Map.of("PATH", "/usr/local/bin:/usr/bin:/bin"));
    }

    protected ContainerConfig config(CommandInfo command, SortedMap<String, String> environment, Resources resources) {
        var id = new ContainerId("container-of-test-" + CONTAINERS.getAndIncrement());
        var task = new TaskInfo(
                new TaskId("task-" + id.value()),
                "task",
                new AgentId("agent"),
                resources,
                command,
                container(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>());
        var bits = new byte[16];
        ThreadLocalRandom.current().nextBytes(bits);
        var config = new ContainerConfig(
                id,
                new FrameworkId("framework"),
                task,
                directory.resolve("sandboxes").resolve(id.value()).toString(),
                environment,
                HexFormat.of().formatHex(bits));
        launched.put(id, config);
        return config;
    }

    /** Lets a task that waits for it go on. */
    protected static void go(ContainerConfig task) throws IOException {
        Files.createFile(Path.of(task.sandbox(), "go"));
    }

    /** A number of seconds that no other process of this host sleeps. */
    protected static String mark() {
        return "9%08d".formatted(ThreadLocalRandom.current().nextInt(100_000_000));
    }
}
