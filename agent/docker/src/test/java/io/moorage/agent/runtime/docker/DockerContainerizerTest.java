package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.HostConfig;
import io.moorage.agent.runtime.Sandbox;
import io.moorage.agent.runtime.contract.BuiltInRuntimeContract;
import io.moorage.agent.runtime.contract.TaskOutput;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ContainerInfo.Network;
import io.moorage.api.ContainerInfo.Parameter;
import io.moorage.api.ContainerInfo.PortMapping;
import io.moorage.api.ContainerInfo.Volume;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.Resources;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.TaskLimits;
import io.moorage.api.TerminalSize;
import io.moorage.api.Value;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.task.SettingVariables;
import io.moorage.testing.Await;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What every runtime promises, by a real engine. */
@Tag("docker")
@Tag("scenarios")
class DockerContainerizerTest extends BuiltInRuntimeContract {
    private static final List<Parameter> IN_SANDBOX = List.of(new Parameter("workdir", ContainerMounts.SANDBOX));

    protected static DockerEngine engine;

    /** Of each test's agent. */
    protected final String owner = "test-" + UUID.randomUUID();

    /** What the next task asks for. */
    private ContainerInfo info = container(Network.NONE, IN_SANDBOX);

    @BeforeAll
    static void connect() throws IOException, EngineUnavailableException {
        TestEngine.require();
        engine = new DockerEngine(Optional.empty(), Duration.ofSeconds(60));
        TestEngine.image(engine);
    }

    @AfterAll
    static void disconnect() {
        if (engine != null) {
            engine.close();
        }
    }

    protected DockerConfig dockerConfig() {
        return DockerConfig.of(owner, directory.resolve("docker"), "127.0.0.1");
    }

    @Override
    protected Containerizer open() {
        return new DockerContainerizer(dockerConfig(), List.of());
    }

    @Override
    protected Optional<ContainerInfo> container() {
        return Optional.of(info);
    }

    static ContainerInfo container(Network network, List<Parameter> parameters) {
        return new ContainerInfo(TestEngine.IMAGE, network, List.of(), List.of(), parameters, false, false);
    }

    /** The first process of a container is its pid 1, which the kernel shields from its own signals. */
    @Override
    protected ExitStatus ofKillingItself() {
        return new ExitStatus.Exited(0);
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
    protected void endAll(List<ContainerConfig> all) {
        TestEngine.sweep(engine, owner);
    }

    @Test
    void shouldCopyOutputExactlyAcrossLogRotationAndAgentRestart() throws IOException {
        // given: 40 MB of long lines, many short lines, bytes that are not UTF-8, and no final newline
        int lines = Boolean.getBoolean("moorage.test.full") ? 600_000 : 20_000;
        var task = shell(
                "for i in $(seq 1000); do printf '%40000s\\n' $i; done; seq " + lines + "; printf '\\n\\377\\0end'");
        var expected = new StringBuilder();
        IntStream.rangeClosed(1, 1000).forEach(i -> expected.append("%40000s\n".formatted(i)));
        IntStream.rangeClosed(1, lines).forEach(i -> expected.append(i).append('\n'));
        expected.append("\n\377\0end");
        containerizer.launch(task);
        events.started(task.containerId());

        // when
        reopen(List.of(task));
        events.exited(task.containerId());

        // then
        var reference = Files.writeString(directory.resolve("expected"), expected, StandardCharsets.ISO_8859_1);
        assertThat(Files.mismatch(Path.of(task.sandbox(), "stdout"), reference)).isEqualTo(-1);
    }

    @Test
    void shouldTellSignalSentThroughEngineFromOneSentPastIt() {
        // given
        var ours = shell("sleep " + mark());
        var operators = shell("sleep " + mark());
        var past = shell("sleep " + mark());
        List.of(ours, operators, past).forEach(containerizer::launch);
        events.started(ours.containerId());
        events.started(operators.containerId());
        long pid = events.started(past.containerId()).pid();

        // when
        containerizer.signal(ours.containerId(), SIGKILL);
        engine.streams()
                .killContainerCmd(ContainerLabels.name(owner, operators.containerId()))
                .exec();
        ProcessHandle.of(pid).orElseThrow().destroyForcibly();

        // then
        assertThat(events.exited(ours.containerId()).exit()).isEqualTo(new ExitStatus.Signalled(9));
        assertThat(events.exited(operators.containerId()).exit()).isEqualTo(new ExitStatus.Signalled(9));
        assertThat(events.exited(past.containerId()).exit()).isEqualTo(new ExitStatus.Exited(137));
        assertThat(events.exited(past.containerId()).message()).contains("signal 9 from outside Docker");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ghcr.io/acme/my--app", "ghcr.io/acme/my__app", "index.docker.io/library/moorage-test"})
    void shouldRunLocalImageWithAnyValidName(String repository) {
        // given
        var image = repository + ":" + owner;
        engine.streams().tagImageCmd(TestEngine.IMAGE, repository, owner).exec();
        info = new ContainerInfo(image, Network.NONE, List.of(), List.of(), List.of(), false, false);
        var task = shell("exit 4");
        try {
            // when
            containerizer.launch(task);

            // then
            assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Exited(4));
        } finally {
            engine.streams().removeImageCmd(image).withForce(true).exec();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"app", "4321:4321"})
    void shouldLetNonRootUserUseSandbox(String user) throws IOException {
        // given
        var context = Files.createDirectory(directory.resolve("image"));
        Files.writeString(context.resolve("passwd"), "app:x:4321:4321:%s:/:/bin/sh\n".formatted(owner));
        Files.writeString(
                context.resolve("Dockerfile"),
                "FROM %s\nCOPY passwd /etc/\nUSER %s\n".formatted(TestEngine.IMAGE, user));
        var image = engine.streams().buildImageCmd(context.toFile()).start().awaitImageId();
        info = new ContainerInfo(image, Network.NONE, List.of(), List.of(), IN_SANDBOX, false, false);
        var task = shell("id -u && cat fetched/* && touch new fetched/new");
        var sandbox = Path.of(task.sandbox());
        Sandbox.create(sandbox);
        Files.writeString(
                Files.createTempFile(Files.createDirectory(sandbox.resolve("fetched")), "private", ""), "text");
        var outside = Files.createTempFile(directory, "outside", "");
        var before = Files.readAttributes(outside, "unix:uid,mode");
        Files.createSymbolicLink(sandbox.resolve("soft"), outside);
        Files.createLink(sandbox.resolve("hard"), outside);
        try {
            // when
            containerizer.launch(task);

            // then
            assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Exited(0));
            assertThat(sandbox.resolve("stdout")).hasContent("4321\ntext");
            assertThat(Files.readAttributes(outside, "unix:uid,mode")).isEqualTo(before);
        } finally {
            TestEngine.sweep(engine, owner);
            engine.streams().removeImageCmd(image).exec();
        }
    }

    @Test
    void shouldShareOneNetworkInAGroupUntilItsLastMemberExits() throws IOException {
        // given
        int port = Ports.free();
        info = container(Network.BRIDGE, IN_SANDBOX);
        var client = member("until wget -qO- http://127.0.0.1:80/page; do sleep 0.1; done", port);
        var server = member("echo shared > page; exec httpd -f -p 80", port);

        // when
        containerizer.launch(client);
        var ip = events.started(client.containerId()).ip();
        containerizer.launch(server);
        events.started(server.containerId());
        events.exited(client.containerId());
        containerizer.remove(client.containerId());
        reopen(List.of(server));

        // then
        assertThat(Path.of(client.sandbox(), "stdout")).hasContent("shared");
        assertThat(events.started(server.containerId()).ip()).isNotEmpty().isEqualTo(ip);
        try (var page =
                URI.create("http://127.0.0.1:%d/page".formatted(port)).toURL().openStream()) {
            assertThat(page).hasContent("shared\n");
        }
        containerizer.signal(server.containerId(), SIGKILL);
        events.exited(server.containerId());
        containerizer.remove(server.containerId());
        Await.until(
                "the holder is removed",
                () -> TestEngine.containersOf(engine, owner).isEmpty());
    }

    private ContainerConfig member(String line, int hostPort) {
        var alone = shell(line);
        var executor = ExecutorInfo.builtIn(
                new ExecutorId("pod"), Resources.NONE.with(Resources.PORTS, Value.Ranges.of(hostPort, hostPort)));
        var parent = new ContainerConfig.Parent(
                new ContainerId("pod"),
                directory.resolve("pod").toString(),
                List.of(new ContainerInfo.PortMapping(hostPort, 80, "tcp")));
        return new ContainerConfig(
                alone.containerId(),
                alone.frameworkId(),
                alone.task().toBuilder().executor(Optional.of(executor)).build(),
                alone.sandbox(),
                List.of(),
                alone.environment(),
                alone.token(),
                Optional.of(parent));
    }

    @Test
    void shouldUseEngineThatStartsLate() {
        // given
        var probe = new AtomicReference<DockerEngine.Probe>(new DockerEngine.Probe.Absent("No engine."));
        var status = new AtomicReference<RuntimeStatus>();
        var discovery =
                new DockerDiscovery(probe::get, () -> new DockerContainerizer(dockerConfig(), List.of()), false);
        containerizer.close();
        containerizer = discovery;
        discovery.recover(List.of(), events);
        discovery.subscribe(status::set);
        var early = shell("true");
        discovery.launch(early);

        // when
        probe.set(new DockerEngine.Probe.Present("1"));
        Await.until("Docker is reported", () -> new RuntimeStatus("docker", true, "").equals(status.get()));
        var late = shell("exit 4");
        discovery.launch(late);

        // then
        assertThat(events.failed(early.containerId()).sentence()).endsWith("No engine.");
        assertThat(events.exited(late.containerId()).exit()).isEqualTo(new ExitStatus.Exited(4));
    }

    @Test
    void shouldTellOutOfMemory() {
        // given
        var hungry = config(CommandInfo.shell("exec tail /dev/zero", Map.of()), path(), Resources.of(0.1, 16, 0));

        // when
        containerizer.launch(hungry);

        // then
        assertThat(events.exited(hungry.containerId()).exit()).isEqualTo(new ExitStatus.OutOfMemory());
        assertThat(events.exited(hungry.containerId()).message()).contains("'mem'");
    }

    @Test
    void shouldGiveExactlyTheEnvironmentAskedFor() throws IOException {
        // given
        info = container(
                Network.NONE,
                List.of(new Parameter("workdir", ContainerMounts.SANDBOX), new Parameter("env", "FROM_PARAMETER=p")));
        var given = new TreeMap<>(Map.of("PATH", "/of/the/host", "MESOS_SANDBOX", "/of/the/host", "GIVEN", "g"));
        var task = config(CommandInfo.shell("/bin/env", Map.of("OWN", "o")), given, Resources.of(0.1, 64, 0));

        // when
        containerizer.launch(task);
        events.exited(task.containerId());

        // then
        assertThat(Files.readAllLines(Path.of(task.sandbox(), "stdout")))
                .filteredOn(line -> !line.matches("(HOSTNAME|HOME|PWD|SHLVL)=.*")) // Docker's and the shell's own
                .containsExactlyInAnyOrder(
                        "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
                        "FROM_PARAMETER=p",
                        "GIVEN=g",
                        "MESOS_CONTAINER_NAME=" + ContainerLabels.name(owner, task.containerId()),
                        "MESOS_SANDBOX=/mnt/mesos/sandbox",
                        "MOORAGE_TASK_TOKEN=" + task.token(),
                        "OWN=o");
    }

    @Test
    void shouldHoldContainerToItsLimits() {
        // given
        var task = config(CommandInfo.shell("sleep " + mark(), Map.of()), path(), Resources.of(0.5, 64, 0));

        // when
        containerizer.launch(task);
        events.started(task.containerId());

        // then
        var host = hostConfig(task);
        assertThat(host.getMemory()).isEqualTo(64L << 20);
        assertThat(host.getMemorySwap()).isEqualTo(64L << 20);
        assertThat(host.getCpuShares()).isIn(converted(512));
        assertThat(host.getPidsLimit()).isEqualTo(32_768);
        assertThat(host.getLogConfig().getConfig()).containsEntry("max-file", "5");
    }

    /** With cgroup v2, the agent requests the shares that the engine's runtime turns into the right weight. */
    private static List<Integer> converted(long shares) {
        return Stream.of(CpuWeights.Conversion.values())
                .map(conversion -> Math.toIntExact(conversion.request(shares)))
                .toList();
    }

    private HostConfig hostConfig(ContainerConfig task) {
        return engine.streams()
                .inspectContainerCmd(ContainerLabels.name(owner, task.containerId()))
                .exec()
                .getHostConfig();
    }

    @Test
    void shouldLetContainerGoBeyondItsResourcesAsFarAsItMay() {
        // given
        var plain = config(CommandInfo.shell("sleep " + mark(), Map.of()), path(), Resources.of(0.5, 64, 0));
        var task = new ContainerConfig(
                plain.containerId(),
                plain.frameworkId(),
                plain.task().with(new TaskLimits(Optional.of(64_000L), Optional.of(128L << 20))),
                plain.sandbox(),
                plain.environment(),
                plain.token());

        // when
        containerizer.launch(task);
        events.started(task.containerId());

        // then
        var host = hostConfig(task);
        assertThat(host.getMemory()).isEqualTo(128L << 20);
        assertThat(host.getCpuShares()).isIn(converted(512));
        assertThat(host.getCpuQuota()).isEqualTo(6_400_000);
    }

    @Test
    void shouldPublishPortOnAgentsAddressAlone() throws IOException {
        // given
        int port = Ports.free();
        info = new ContainerInfo(
                TestEngine.IMAGE,
                Network.BRIDGE,
                List.of(new PortMapping(port, 8080, "tcp")),
                List.of(),
                IN_SANDBOX,
                false,
                false);
        var ports = Resources.of(0.1, 64, 0).with(Resources.PORTS, Value.Ranges.of(port, port));
        var web = config(
                new CommandInfo(false, "/bin/busybox", List.of("httpd", "-f", "-p", "8080"), new TreeMap<>()),
                path(),
                ports);

        // when
        containerizer.launch(web);
        events.started(web.containerId());
        Files.writeString(Path.of(web.sandbox(), "hello"), "from the sandbox");

        // then
        Await.until("the server listens", () -> get("127.0.0.1", port).endsWith("from the sandbox"));
        assertThat(otherAddresses()).noneMatch(address -> connects(address, port));
    }

    @Test
    void shouldLowerLimitsAndExposePortsAsParametersSpecify() throws EngineUnavailableException {
        // given
        info = container(
                Network.NONE,
                DockerParametersTest.parse(
                        "name=" + owner,
                        "memory=32m",
                        "cpu-shares=50",
                        "cpus=1.5",
                        "expose=53/udp",
                        "interactive=true"));
        var task = shell("sleep 600");

        // when
        containerizer.launch(task);
        events.started(task.containerId());

        // then
        var created = engine.call(docker -> docker.inspectContainerCmd(owner).exec());
        assertThat(created.getHostConfig())
                .extracting("memory", "memorySwap", "cpuQuota")
                .containsExactly(32L << 20, 32L << 20, 150_000L);
        assertThat(created.getHostConfig().getCpuShares()).isIn(converted(50));
        assertThat(created.getConfig().getExposedPorts())
                .extracting(Object::toString)
                .containsExactly("53/udp");
        assertThat(created.getConfig().getStdinOpen()).isTrue();
    }

    @Test
    void shouldRefuseWhatMayNotBe() {
        // given
        var asked = Map.of(
                "parameter 'publish'", container(Network.NONE, List.of(new Parameter("publish", "80"))),
                "above the task's limit", container(Network.NONE, List.of(new Parameter("memory", "65m"))),
                "'moorage.'", container(Network.NONE, List.of(new Parameter("label", "moorage.agent=other"))),
                "host port 1", withPort(Network.BRIDGE, 1),
                "require network BRIDGE", withPort(Network.HOST, 31_000),
                "does not exist on this host", withVolume(new Volume("/no/such/folder", "/data", true)),
                "outside the sandbox", withVolume(new Volume("../../etc", "/data", false)));

        asked.forEach((reason, refused) -> {
            // when
            info = refused;
            var task = shell("true");
            containerizer.launch(task);

            // then
            assertThat(events.failed(task.containerId()).sentence()).contains("Cannot start container", reason);
        });
        assertThat(TestEngine.containersOf(engine, owner)).isEmpty();
    }

    @Test
    void shouldFailWithSentenceWhenImageCannotBeHad() {
        // given
        info = new ContainerInfo("127.0.0.1:1/no/such:1", Network.NONE, List.of(), List.of(), List.of(), false, false);
        var task = shell("true");

        // when
        containerizer.launch(task);

        // then
        assertThat(events.failed(task.containerId()).sentence())
                .contains("image '127.0.0.1:1/no/such:1' cannot be pulled", "docker load");
        assertThat(events.progressOf(task.containerId())).first().asString().contains("Pulling image");
    }

    @Test
    void shouldKeepTheDataOfADriverVolumeBetweenContainers() throws IOException {
        var name = "moorage-test-" + directory.getFileName();
        var mount = new ContainerInfo.Parameter("mount", "source=" + name + ",target=/d,volume-driver=local");
        info = new ContainerInfo(TestEngine.IMAGE, Network.NONE, List.of(), List.of(), List.of(mount), false, false);
        try {
            for (int run = 1; run <= 2; run++) {
                var task = shell("echo >> /d/runs; exit $(wc -l < /d/runs)");
                containerizer.launch(task);
                assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Exited(run));
            }
        } finally {
            TestEngine.sweep(engine, owner);
            engine.streams().removeVolumeCmd(name).exec();
        }
    }

    @Test
    void shouldCopyTheOutputOfATerminal() throws IOException {
        var plain = shell("test -t 0 && echo terminal >&2; printf '%040000d\\n' 0; echo end");
        var task = plain.withTask(plain.task().toBuilder()
                .terminal(Optional.of(new TerminalSize(0, 0)))
                .build());

        containerizer.launch(task);

        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Exited(0));
        assertThat(Files.readAllLines(Path.of(task.sandbox(), "stdout")))
                .containsExactly("terminal", "0".repeat(40_000), "end");
    }

    @ParameterizedTest
    @CsvSource({
        "/data, false, 1234, true",
        "/data, true, root, true",
        "/data, true, 1234, false",
        "/other, false, root, false"
    })
    void shouldCreateARequestedHostDirectoryUnlessAUserMayOnlyReadIt(
            String requested, boolean readOnly, String user, boolean created) throws IOException {
        var parent = Files.createDirectory(directory.resolve("host"));
        if (Files.getAttribute(parent, "unix:uid").equals(0)) {
            Files.setAttribute(parent, "unix:uid", 1234);
        }
        var source = parent.resolve("a/b");
        info = new ContainerInfo(
                TestEngine.IMAGE,
                Network.NONE,
                List.of(),
                List.of(new Volume(source.toString(), "/data", readOnly)),
                List.of(new Parameter("user", user.replace("root", "0"))),
                false,
                false);
        var task = withVariable("true", SettingVariables.CREATE_DIRECTORIES, requested);

        containerizer.launch(task);

        if (created) {
            assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Exited(0));
            assertThat(Files.getOwner(source)).isEqualTo(Files.getOwner(parent));
        } else {
            assertThat(events.failed(task.containerId()).toString()).contains("create the directory first");
            assertThat(parent).isEmptyDirectory();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 7", "false, 143"})
    void shouldSendTheStopSignalOnRequest(String requested, int exit) {
        info = container(Network.NONE, List.of(IN_SANDBOX.getFirst(), new Parameter("stop-signal", "SIGUSR1")));
        var task = withVariable(
                "trap 'exit 7' USR1; touch ready; while :; do sleep 0.1; done",
                SettingVariables.USE_STOP_SIGNAL,
                requested);
        containerizer.launch(task);
        Await.until("the trap is set", () -> Files.exists(Path.of(task.sandbox(), "ready")));

        containerizer.signal(task.containerId(), 15);

        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Exited(exit));
    }

    private ContainerConfig withVariable(String line, String name, String value) {
        return config(CommandInfo.shell(line, Map.of(name, value)), path(), Resources.of(0.1, 64, 0));
    }

    @Test
    void shouldMountVolumes() throws IOException {
        // given
        var host = Files.createDirectory(directory.resolve("data"));
        Files.writeString(host.resolve("file"), "of the host");
        info = new ContainerInfo(
                TestEngine.IMAGE,
                Network.NONE,
                List.of(),
                List.of(new Volume(host.toString(), "/data", true), new Volume("inside", "/inside", false)),
                IN_SANDBOX,
                false,
                false);
        var task = shell("cat /data/file; touch /inside/made; touch /data/other || exit 9");

        // when
        containerizer.launch(task);

        // then
        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Exited(9));
        assertThat(Path.of(task.sandbox(), "stdout")).hasContent("of the host");
        assertThat(Path.of(task.sandbox(), "inside/made")).exists();
    }

    @Test
    void shouldGoOnWithOutputWhereEarlierLifeEnded() throws IOException {
        // given
        var task =
                shell("i=0; while [ $i -lt 3000 ]; do i=$((i+1)); echo $i; [ $((i%100)) -ne 0 ] || sleep 0.01; done");
        containerizer.launch(task);
        TaskOutput.awaitLine(Path.of(task.sandbox(), "stdout"));

        // when
        reopen(List.of(task));
        reopen(List.of(task));
        events.exited(task.containerId());

        // then
        assertThat(Files.readAllLines(Path.of(task.sandbox(), "stdout")))
                .isEqualTo(IntStream.rangeClosed(1, 3000)
                        .mapToObj(Integer::toString)
                        .toList());
    }

    @Test
    void shouldTellWhenSomebodyRemovedRunningContainer() {
        // given
        var task = shell("sleep " + mark());
        containerizer.launch(task);
        events.started(task.containerId());

        // when
        containerizer.close();
        TestEngine.sweep(engine, owner);
        reopen(List.of(task));

        // then
        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Unknown());
        assertThat(events.exited(task.containerId()).message()).contains("removed");
    }

    @Test
    void shouldLeaveNothingBehind() throws IOException {
        // given
        var tasks = IntStream.range(0, 20).mapToObj(i -> shell("exit " + i)).toList();
        tasks.forEach(containerizer::launch);
        tasks.forEach(task -> events.exited(task.containerId()));

        // when
        tasks.forEach(task -> containerizer.remove(task.containerId()));

        // then
        Await.until(
                "no container is left",
                () -> TestEngine.containersOf(engine, owner).isEmpty());
        try (var left = Files.list(directory.resolve("docker"))) {
            assertThat(left).isEmpty();
        }
    }

    private static ContainerInfo withPort(Network network, int hostPort) {
        return new ContainerInfo(
                TestEngine.IMAGE,
                network,
                List.of(new PortMapping(hostPort, 80, "tcp")),
                List.of(),
                List.of(),
                false,
                false);
    }

    private static ContainerInfo withVolume(Volume volume) {
        return new ContainerInfo(TestEngine.IMAGE, Network.NONE, List.of(), List.of(volume), List.of(), false, false);
    }

    private static String get(String address, int port) {
        try (var socket = new Socket(address, port)) {
            socket.getOutputStream().write("GET /hello HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException e) {
            return "";
        }
    }

    private static boolean connects(InetAddress address, int port) {
        try (var socket = new Socket(address, port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private static List<InetAddress> otherAddresses() throws IOException {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> !address.isLoopbackAddress())
                .toList();
    }
}
