package io.moorage.agent.runtime.docker;

import static io.moorage.agent.runtime.extension.ExtendedRuntime.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.moorage.agent.runtime.extension.ExtendedRuntime;
import io.moorage.agent.runtime.isolation.CgroupIsolator;
import io.moorage.agent.runtime.isolation.ContainerReading;
import io.moorage.agent.runtime.isolation.ContainerUsage;
import io.moorage.agent.runtime.isolation.DockerIdleParent;
import io.moorage.agent.runtime.isolation.HostMemory;
import io.moorage.agent.runtime.process.KeeperContainers;
import io.moorage.agent.runtime.process.ProcessConfig;
import io.moorage.agent.runtime.process.ProcessContainerizer;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ContainerInfo.Parameter;
import io.moorage.api.ExitStatus;
import io.moorage.api.Resources;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.testing.Await;
import io.moorage.testkit.runtime.ExecResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Revocable containers of both runtimes with the real kernel. */
@Tag("root")
@Tag("docker")
@Tag("full")
@Tag("scenarios")
class RevocablePriorityTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String SPIN = "exec taskset 1 sh -c 'touch $0/ready; while :; do :; done' ${MESOS_SANDBOX:-.}";
    private static final String HOLD = "exec perl -e '$x = 1; $x x= %d << 20; open F, \">ready\"; sleep 600'";

    private final String owner = "test-" + UUID.randomUUID();

    @TempDir
    Path directory;

    private DockerEngine engine;
    private CgroupIsolator cgroups;
    private ExtendedRuntime processes;
    private ExtendedRuntime containers;

    @BeforeEach
    void start() throws Exception {
        TestEngine.require();
        assumeTrue(KeeperContainers.holds(CgroupIsolator::detect), "needs root and a writable cgroupfs");
        engine = new DockerEngine(Optional.empty(), TIMEOUT);
        TestEngine.image(engine);
        processes = openProcesses().recover(List.of());
        var config = DockerConfig.of(owner, directory.resolve("docker"), "127.0.0.1");
        containers = new ExtendedRuntime(
                        directory.resolve("d"), TIMEOUT, plugins -> new DockerContainerizer(config, List.of(plugins)))
                .recover(List.of());
    }

    private ExtendedRuntime openProcesses() {
        cgroups = CgroupIsolator.detect(directory);
        var config = ProcessConfig.in(directory.resolve("keeper"));
        return new ExtendedRuntime(
                directory.resolve("p"),
                TIMEOUT,
                plugins -> new ProcessContainerizer(config, List.of(cgroups), plugins));
    }

    @AfterEach
    void stop() {
        if (containers != null) {
            try {
                killAll(processes);
                killAll(containers);
            } finally {
                TestEngine.sweep(engine, owner);
                containers.close();
                processes.close();
                KeeperContainers.end(directory, processes.launched);
                CgroupIsolator.removeLeft(directory);
                engine.close();
            }
        }
    }

    private static void killAll(ExtendedRuntime agent) {
        agent.launched.forEach(config -> agent.runtime.signal(config.containerId(), 9));
        agent.launched.forEach(config -> agent.events.exited(config.containerId()));
    }

    @ParameterizedTest
    @CsvSource({"process,process", "process,docker", "docker,process", "docker,docker"})
    void shouldLeaveTheCpuToARegularTask(String regularRuntime, String revocableRuntime) throws IOException {
        // given a small regular task and a large revocable one on one CPU
        long revocable = ready(revocableRuntime, task(revocableRuntime, SPIN, revocable(8, 64)));
        long regular = ready(regularRuntime, task(regularRuntime, SPIN, Resources.of(0.1, 64, 0)));
        var revocableBefore = reading(revocable);
        var until = reading(regular).cpuTime().plusSeconds(1);

        // when
        Await.until("the regular task has run", () -> reading(regular).cpuTime().compareTo(until) > 0);

        // then
        assertThat(reading(revocable).cpuTime().minus(revocableBefore.cpuTime()))
                .isLessThan(Duration.ofMillis(50));
        Await.until("a wait is counted", () -> reading(revocable).cpuWait().compareTo(revocableBefore.cpuWait()) > 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"process", "docker"})
    void shouldLowerTheTaskAndItsCommandsAndLeaveNoCgroup(String runtime) throws IOException {
        // given
        var line = "cat /proc/self/oom_score_adj; touch ${MESOS_SANDBOX:-.}/ready; exec sleep 600";
        long pid = ready(runtime, task(runtime, line, revocable(0.1, 64)));
        var agent = agent(runtime);
        var config = agent.launched.getLast();
        var top = topCgroup(pid);

        // when
        var request = ExecResult.shell("cat /proc/self/oom_score_adj /proc/self/cgroup", Optional.empty());
        var command = new FutureTask<>(() -> ExecResult.of(agent.runtime.exec(config, pid, request)));
        Thread.ofPlatform().start(command);
        awaitWithCpu("the command has exited", command::isDone);

        // then
        assertThat(command.resultNow().stdout())
                .startsWith("1000\n")
                .contains(top.getFileName().toString());
        assertThat(top.resolve("cpu.idle")).hasContent("1");
        killAll(agent);
        assertThat(agent.sandbox(config.containerId()).resolve("stdout")).hasContent("1000");
        assertThat(agent.events.exited(config.containerId()))
                .extracting(ContainerEvent.Exited::exit, ContainerEvent.Exited::reason)
                .containsExactly(new ExitStatus.Signalled(9), Optional.empty());
        stop();
        containers = null;
        try (var hierarchies = Files.list(Path.of("/sys/fs/cgroup"))) {
            assertThat(hierarchies.map(one -> one.resolve(top.getFileName()))).noneMatch(Files::exists);
        }
        assertThat(top).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"process", "docker"})
    void shouldKillATaskThatGetsNoCpu(String runtime) throws IOException {
        // given a task with much memory to free, on a CPU that a regular task keeps busy
        var hold =
                "taskset 1 sh -c 'dd if=/dev/zero bs=200M | { head -c 1; touch $0/ready; sleep 600; }' ${MESOS_SANDBOX:-.}";
        ready(runtime, task(runtime, hold, revocable(0.1, 256)));
        var id = agent(runtime).launched.getLast().containerId();
        long regular = ready("process", task("process", SPIN, Resources.of(0.1, 64, 0)));
        var before = reading(regular).cpuTime();

        // when
        agent(runtime).runtime.signal(id, 9);

        // then it did not have to earn its exit at 0.3% of the CPU
        assertThat(agent(runtime).events.exited(id).exit()).isEqualTo(new ExitStatus.Signalled(9));
        assertThat(reading(regular).cpuTime().minus(before)).isLessThan(Duration.ofSeconds(3));
    }

    @Test
    void shouldKillRevocableTasksWhenARegularOneGrowsAndNoAgentRuns() throws IOException {
        // given 300 MiB, of which revocable tasks hold 240
        var host = cgroups.memoryCgroup().orElseThrow();
        boolean v1 = Files.exists(host.resolve("memory.limit_in_bytes"));
        Files.writeString(host.resolve(v1 ? "memory.limit_in_bytes" : "memory.max"), "300M");
        for (int i = 0; i < 4; i++) {
            ready("process", task("process", HOLD.formatted(60), revocable(0.1, 80)));
        }
        assertThat(HostMemory.availableBytes(Optional.of(host)).orElseThrow()).isLessThan(60L << 20);
        var grow = "while [ ! -e go ]; do sleep 0.02; done; " + HOLD.formatted(280);
        var regular = processes.launch(task("process", grow, Resources.of(0.1, 300, 0)));
        long pid = processes.events.started(regular).pid();
        var launched = processes.launched;

        // when
        processes.close();
        Files.createFile(processes.sandbox(regular).resolve("go"));
        Await.until(
                "the task has grown",
                () -> Files.exists(processes.sandbox(regular).resolve("ready")));
        processes = openProcesses().recover(launched);
        processes.launched.addAll(launched);

        // then
        assertThat(reading(pid).memBytes()).isGreaterThanOrEqualTo(280L << 20);
        assertThat(launched.subList(0, 4))
                .allSatisfy(config -> assertThat(
                                processes.events.exited(config.containerId()).reason())
                        .contains(StatusReason.CONTAINER_PREEMPTED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"process", "docker"})
    void shouldNotCallItAnEvictionWhenATaskExceedsItsOwnLimit(String runtime) throws IOException {
        var id = agent(runtime).launch(task(runtime, "exec dd if=/dev/zero of=/dev/null bs=64M", revocable(0.1, 16)));

        awaitWithCpu("the task has exited", () -> agent(runtime).events.of(id).size() == 2);

        var exited = agent(runtime).events.exited(id);
        assertThat(exited.exit()).isEqualTo(new ExitStatus.OutOfMemory());
        assertThat(exited.reason()).isEmpty();
    }

    private static Resources revocable(double cpus, double mem) {
        return Resources.of(cpus, mem, 0).asRevocable();
    }

    /** A revocable container tries to undo its priority. */
    private static TaskInfoBuilder task(String runtime, String line, Resources resources) {
        var parameters = resources.anyRevocable()
                ? List.of(
                        new Parameter("cgroup-parent", "/docker"),
                        new Parameter("oom-score-adj", "0"),
                        new Parameter("oom-kill-disable", "true"))
                : List.<Parameter>of();
        return shell(line)
                .resources(resources)
                .container(Optional.of(DockerContainerizerTest.container(ContainerInfo.Network.NONE, parameters))
                        .filter(image -> runtime.equals("docker")));
    }

    private ExtendedRuntime agent(String runtime) {
        return runtime.equals("docker") ? containers : processes;
    }

    private long ready(String runtime, TaskInfoBuilder task) throws IOException {
        var agent = agent(runtime);
        ContainerId id = agent.launch(task);
        awaitWithCpu("the task is ready", () -> Files.exists(agent.sandbox(id).resolve("ready")));
        return agent.events.started(id).pid();
    }

    /** Suspends idle priority during a wait, in which other tests would leave revocable tasks no CPU. */
    private void awaitWithCpu(String what, Callable<Boolean> condition) throws IOException {
        var suspended = new HashSet<Path>();
        Await.until(what, () -> {
            for (var parent : idleParents()) {
                var idle = parent.resolve("cpu.idle");
                if (Files.exists(idle) && Files.readString(idle).equals("1\n")) {
                    suspended.add(Files.writeString(idle, "0"));
                }
            }
            return condition.call();
        });
        for (var idle : suspended) {
            Files.writeString(idle, "1");
        }
    }

    private List<Path> idleParents() {
        var process = cgroups.memoryCgroup().orElseThrow().getFileName() + "-revocable";
        var docker = new DockerIdleParent(owner).name();
        return Stream.of(process, process + ".scope", docker, docker + ".slice")
                .flatMap(name -> Stream.of(Path.of("/sys/fs/cgroup", name), Path.of("/sys/fs/cgroup/cpu", name)))
                .toList();
    }

    private static ContainerReading reading(long pid) {
        return ContainerUsage.now().reading(pid).orElseThrow();
    }

    /** Returns the ancestor of a process's CPU cgroup that is directly below the root. */
    private static Path topCgroup(long pid) throws IOException {
        var lines = Files.readAllLines(Path.of("/proc/" + pid + "/cgroup"));
        var line = Stream.of("\\d+:cpu(,cpuacct)?:.*", "0::.*")
                .flatMap(pattern -> lines.stream().filter(one -> one.matches(pattern)))
                .findFirst()
                .orElseThrow()
                .split(":", -1);
        return Path.of("/sys/fs/cgroup", line[1], line[2].split("/", -1)[1]);
    }
}
