package io.moorage.agent.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.isolation.CgroupIsolator;
import io.moorage.agent.runtime.isolation.PortsIsolator;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.Resources;
import io.moorage.api.TaskLimits;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Limits;
import io.moorage.testing.Await;
import io.moorage.testing.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** The same promises and more, with cgroups. */
@Tag("root")
@EnabledIf(value = "hasCgroups", disabledReason = "needs root and a writable cgroupfs")
@Tag("scenarios")
class CgroupContainerizerTest extends ProcessContainerizerTest {
    static boolean hasCgroups() throws IOException {
        return KeeperContainers.holds(CgroupIsolator::detect);
    }

    private CgroupIsolator cgroups() {
        return CgroupIsolator.detect(directory);
    }

    @Override
    protected List<Isolator> isolators() {
        return List.of(new PortsIsolator(), cgroups());
    }

    @Override
    protected void endAll(List<ContainerConfig> all) {
        super.endAll(all);
        var left = cgroups();
        left.recover(List.of());
        left.close();
    }

    @Override
    protected boolean hasCgroupsOfItsOwn() {
        return true;
    }

    @Test
    void shouldCountSharedMemoryAsUsed() {
        assertSharedMemoryCountsAsUsed();
    }

    @Override
    protected int straysOfUnknown() {
        return 0;
    }

    @Test
    void shouldJoinCgroupsBeforeTheTasksLoaderVariablesApply() throws IOException {
        // given a variable that makes the loader print a line for each program
        var environment = new TreeMap<>(Map.of("LD_PRELOAD", "/no/such/library.so"));
        var task = config(
                new CommandInfo(false, "/bin/true", List.of(), new TreeMap<>()), environment, Resources.of(0.1, 32, 0));

        // when
        containerizer.launch(task);
        events.exited(task.containerId());

        // then only the task's program saw it
        assertThat(Files.readAllLines(Path.of(task.sandbox(), "stderr")))
                .singleElement()
                .asString()
                .contains("LD_PRELOAD");
    }

    @Test
    void shouldShowItsMemoryLimitOnlyToATaskThatAsks() {
        // given
        var line = """
                for file in /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes; do
                  if grep -qsx 33554432 $file && ! echo 67108864 >$file; then exit 0; fi
                done
                exit 3""";
        var resources = Resources.of(0.1, 32, 0);
        var asking = config(CommandInfo.shell(line, Map.of("MOORAGE_MEMORY_MONITOR", "true")), path(), resources);
        var other = config(CommandInfo.shell(line, Map.of()), path(), resources);

        // when
        containerizer.launch(asking);
        containerizer.launch(other);

        // then
        assertThat(events.exited(asking.containerId()).exit()).isEqualTo(new ExitStatus.Exited(0));
        assertThat(events.exited(other.containerId()).exit()).isEqualTo(new ExitStatus.Exited(3));
    }

    @Test
    void shouldTellOutOfMemoryFromSignal9() {
        // given
        var hungry = config(
                CommandInfo.shell("exec perl -e '$x = \"a\" x 200000000; print length $x'", Map.of()),
                path(),
                Resources.of(0.1, 32, 0));
        var killed = shell("kill -9 $$");

        // when
        containerizer.launch(hungry);
        containerizer.launch(killed);

        // then
        assertThat(events.exited(hungry.containerId()).exit()).isEqualTo(new ExitStatus.OutOfMemory());
        assertThat(events.exited(hungry.containerId()).message()).contains("memory");
        assertThat(events.exited(killed.containerId()).exit()).isEqualTo(new ExitStatus.Signalled(9));
    }

    @Test
    void shouldLetATaskGoBeyondItsResourcesAsFarAsItMay() throws IOException {
        // given
        var line = "while [ ! -e go ]; do sleep 0.02; done; exec perl -e '$x = \"a\" x 100000000; print length $x'";
        var task = limited(
                config(CommandInfo.shell(line, Map.of()), path(), Resources.of(0.1, 32, 0)),
                new TaskLimits(Optional.of(1_500L), Optional.of(400L << 20)));
        containerizer.launch(task);
        events.started(task.containerId());

        // when
        var quotas = new ArrayList<String>();
        for (var cgroup : cgroupsOf(task.containerId())) {
            for (var file : List.of("cpu.cfs_quota_us", "cpu.max")) {
                if (Files.exists(cgroup.resolve(file))) {
                    quotas.add(Files.readString(cgroup.resolve(file)).strip());
                }
            }
        }
        go(task);

        // then
        assertThat(quotas).isNotEmpty().allMatch(quota -> quota.startsWith("150000"));
        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Exited(0));
    }

    private static ContainerConfig limited(ContainerConfig config, TaskLimits limits) {
        return new ContainerConfig(
                config.containerId(),
                config.frameworkId(),
                config.task().with(limits),
                config.sandbox(),
                config.environment(),
                config.token());
    }

    @Test
    void shouldTellOutOfMemoryOfChildUnlessTaskCoped() {
        // given
        var eat = "perl -e '$x = \"a\" x 200000000; print length $x'";
        var failing = config(CommandInfo.shell(eat + "; exit 1", Map.of()), path(), Resources.of(0.1, 32, 0));
        var coping = config(CommandInfo.shell(eat + "; exit 0", Map.of()), path(), Resources.of(0.1, 32, 0));

        // when
        containerizer.launch(failing);
        containerizer.launch(coping);

        // then
        assertThat(events.exited(failing.containerId()).exit()).isEqualTo(new ExitStatus.OutOfMemory());
        assertThat(events.exited(coping.containerId()).exit()).isEqualTo(new ExitStatus.Exited(0));
    }

    @Test
    void shouldTellOutOfMemoryThatHappenedWhileNobodyWatched() throws IOException {
        // given
        var task = config(
                CommandInfo.shell(
                        "while [ ! -e go ]; do sleep 0.02; done; exec perl -e '$x = \"a\" x 200000000; print length $x'",
                        Map.of()),
                path(),
                Resources.of(0.1, 32, 0));
        containerizer.launch(task);
        long pid = events.started(task.containerId()).pid();

        // when
        containerizer.close();
        go(task);
        Await.until("the task ended", () -> ProcessHandle.of(pid).isEmpty());
        reopen(List.of(task));

        // then
        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.OutOfMemory());
    }

    @Test
    void shouldEndProcessThatHidBehindSessionAndEnvironment() {
        // given
        var mark = mark();
        var task = shell("setsid env -i /bin/sleep %s & wait".formatted(mark));
        containerizer.launch(task);
        Await.until("it hides", () -> Processes.withArgument(mark).size() == 1);

        // when
        containerizer.signal(task.containerId(), SIGKILL);

        // then
        events.exited(task.containerId());
        assertThat(Processes.withArgument(mark)).isEmpty();
    }

    @Test
    void shouldLeaveNoCgroupBehind() throws IOException {
        // given
        var task = shell("cat /proc/self/cgroup");
        containerizer.launch(task);
        events.exited(task.containerId());
        var inside = Files.readString(Path.of(task.sandbox(), "stdout"));

        // when
        containerizer.remove(task.containerId());

        // then
        assertThat(inside).contains("container-" + task.containerId().value());
        Await.until("its cgroups are gone", () -> cgroupsOf(task.containerId()).isEmpty());
    }

    @Test
    void shouldApplyTheKernelsDefaultCpuShareAfterALargerOne() throws IOException {
        var task = config(CommandInfo.shell("sleep 600", Map.of()), path(), Resources.of(1, 32, 0));
        containerizer.launch(task);
        events.started(task.containerId());
        var isolator = cgroups();

        assertThat(cpuShare(task.containerId())).isIn("1024", "100");
        isolator.grow(task.containerId(), Limits.of(Resources.of(2, 32, 0)));
        assertThat(cpuShare(task.containerId())).isIn("2048", "200");
        isolator.grow(task.containerId(), Limits.of(Resources.of(1, 32, 0)));
        assertThat(cpuShare(task.containerId())).isIn("1024", "100");
    }

    private String cpuShare(ContainerId id) throws IOException {
        return Files.readString(cgroupsOf(id).stream()
                        .flatMap(cgroup -> Stream.of(cgroup.resolve("cpu.shares"), cgroup.resolve("cpu.weight")))
                        .filter(Files::exists)
                        .findFirst()
                        .orElseThrow())
                .strip();
    }

    @Test
    void shouldKillAProcessLeftInAnInnerCgroup() throws IOException {
        // given
        var mark = mark();
        var task = shell("setsid env -i /bin/sleep %s & while [ ! -e go ]; do sleep 0.02; done".formatted(mark));
        containerizer.launch(task);
        // The process has no arguments during each exec, so a second search could miss it.
        var hidden = Await.until("it hides", () -> Processes.withArgument(mark), found -> found.size() == 1);
        var pid = Long.toString(hidden.getFirst().pid());
        for (var cgroup : cgroupsOf(task.containerId())) {
            Files.writeString(Files.createDirectory(cgroup.resolve("inner")).resolve("cgroup.procs"), pid);
        }

        // when
        go(task);

        // then
        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Exited(0));
        assertThat(Processes.withArgument(mark)).isEmpty();
    }

    @Test
    void shouldRemoveMoreContainersThanOneBatch() throws IOException {
        // given
        var tasks = Stream.generate(() -> shell("true")).limit(40).toList();
        tasks.forEach(containerizer::launch);
        tasks.forEach(task -> events.exited(task.containerId()));

        // when
        tasks.forEach(task -> containerizer.remove(task.containerId()));

        // then
        try (var keeper = KeeperContainers.connect(keeperParent)) {
            Await.until("the keeper has no task", () -> keeper.list().isEmpty());
        }
        assertThat(tasks).allMatch(task -> cgroupsOf(task.containerId()).isEmpty());
    }

    private List<Path> cgroupsOf(ContainerId id) {
        try {
            return Files.readAllLines(directory.resolve("cgroups")).stream()
                    .skip(1)
                    .map(line -> Path.of(line.substring(line.indexOf(' ') + 1), "container-" + id.value()))
                    .filter(Files::exists)
                    .toList();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
