package io.moorage.agent.runtime.docker;

import static io.moorage.agent.runtime.extension.ExtendedRuntime.shell;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.extension.ExtendedRuntime;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.NamedNetwork;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.isolation.Device;
import io.moorage.api.isolation.Limits;
import io.moorage.api.isolation.Mount;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plugin isolators and named networks with a real engine. */
@Tag("docker")
class DockerIsolationTest {
    private static final String OWNER = "test-" + UUID.randomUUID();
    private static final ContainerInfo IMAGE = DockerContainerizerTest.container(ContainerInfo.Network.NONE, List.of());

    @TempDir
    static Path directory;

    private static DockerEngine engine;
    private static ExtendedRuntime agent;

    @BeforeAll
    static void start() throws Exception {
        TestEngine.require();
        engine = new DockerEngine(Optional.empty(), Duration.ofSeconds(60));
        TestEngine.image(engine);
        var config = DockerConfig.of(OWNER, directory.resolve("docker"), "127.0.0.1");
        agent = new ExtendedRuntime(
                        directory, Duration.ofSeconds(60), plugins -> new DockerContainerizer(config, List.of(plugins)))
                .recover(List.of());
    }

    @AfterEach
    void removePlugin() {
        agent.extensions.remove("test");
    }

    @AfterAll
    static void stop() {
        if (agent != null) {
            agent.close();
            TestEngine.sweep(engine, OWNER);
            engine.close();
        }
    }

    @Test
    void shouldApplyEveryContribution() throws Exception {
        var file = Files.writeString(directory.resolve("file"), "mounted\n");
        agent.put(
                "test",
                launch -> launch.unchanged()
                        .withVariable("A", "variable")
                        .withCommandPrefix(List.of("/bin/env", "B=wrapped"))
                        .withMount(new Mount(file.toString(), "/config", true))
                        .withDevice(new Device("/dev/zero", "/dev/card0"))
                        .withLimits(new Limits(OptionalLong.empty(), OptionalLong.empty(), OptionalLong.of(77)))
                        .withDockerOption("oom-score-adj", "900")
                        .withDockerOption("hostname", "isolated"));
        var script =
                "echo $A $B; cat /config /proc/self/oom_score_adj; hostname; cd /sys/fs/cgroup; cat pids.max pids/pids.max; test -c /dev/card0";
        var command = new CommandInfo(false, "sh", List.of("-c", script), new TreeMap<>());

        assertThat(agent.output(shell("").command(command).container(Optional.of(IMAGE))))
                .containsExactly("variable wrapped", "mounted", "900", "isolated", "77");
    }

    @Test
    void shouldKeepWhatAnIsolatorSetsWhateverTheTaskSets() throws Exception {
        agent.put(
                "test",
                launch -> launch.unchanged()
                        .withVariable("A", "a")
                        .withVariable("B", "b")
                        .withDockerOption("read-only", "true")
                        .withDockerOption("user", "77")
                        .withDockerOption("dns", "192.0.2.1")
                        .withDockerOption("ulimit", "nofile=99")
                        .withDockerOption("cap-drop", "NET_RAW"));
        var parameters = DockerParametersTest.parse(
                "env=B=own", "read-only=false", "user=0", "dns=192.0.2.2", "ulimit=nofile=999", "cap-add=CHOWN");
        var script =
                "echo $A $B $C; id -u; grep nameserver /etc/resolv.conf; ulimit -n; grep -c ' / .* ro,' /proc/mounts";
        var task = shell("")
                .command(CommandInfo.shell(script, Map.of("A", "own", "A=all,", "", "C", "c")))
                .container(Optional.of(DockerContainerizerTest.container(ContainerInfo.Network.NONE, parameters)));

        assertThat(agent.output(task)).containsExactly("a b c", "77", "nameserver 192.0.2.1", "99", "1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "privileged=true",
                "cap-add=cap_net_raw",
                "pids-limit=-1",
                "memory-swap=-1",
                "cpu-quota=90000",
                "cpu-period=1000",
                "tmpfs=/config/sub",
                "volume=/srv:/config",
                "mount=source=v,target=/config"
            })
    void shouldFailATaskWhoseParameterWouldUndoAnIsolator(String parameter) throws Exception {
        var limits =
                new Limits(OptionalLong.empty(), OptionalLong.of(8 << 20), OptionalLong.of(9), OptionalLong.of(50));
        agent.put(
                "test",
                launch -> launch.unchanged()
                        .withLimits(limits)
                        .withMount(new Mount(directory.toString(), "/config", true))
                        .withDockerOption("cap-drop", "NET_RAW"));
        var container =
                DockerContainerizerTest.container(ContainerInfo.Network.NONE, DockerParametersTest.parse(parameter));

        assertThat(agent.failure(shell(":").container(Optional.of(container))))
                .contains("isolator 'test'", "'" + parameter + "' would undo");
    }

    @Test
    void shouldNameIsolatorWhoseResultDockerCannotApply() throws Exception {
        var task = shell(":").container(Optional.of(IMAGE));
        agent.put("test", launch -> launch.unchanged().withExecPrefix(List.of("nice")));
        assertThat(agent.failure(task)).contains("isolator 'test'", "use a command prefix");
        agent.put("test", launch -> launch.unchanged().withDockerOption("cpuset", "0"));
        assertThat(agent.failure(task)).contains("isolator 'test'", "unknown Docker option 'cpuset'");
    }

    @Test
    void shouldJoinNetworkByName() {
        assertThat(agent.failure(in(OWNER))).contains("Docker has no network '" + OWNER);
        assertThat(agent.events.started(agent.launch(in("bridge"))).ip()).matches("\\d+(\\.\\d+){3}");
    }

    private static TaskInfoBuilder in(String network) {
        return shell("sleep 600").container(Optional.of(IMAGE.withNetworks(List.of(NamedNetwork.of(network)))));
    }

    @Test
    void shouldApplyTheParametersOfATask() throws Exception {
        var file = Files.writeString(directory.resolve("bound"), "bound\n");
        var task = withParameters(
                "cat /file /proc/sys/net/core/somaxconn; grep CapBnd /proc/self/status; test -c /dev/card0 && grep -o eth0 /proc/net/dev",
                "volume=" + file + ":/file:ro",
                "sysctl=net.core.somaxconn=77",
                "cap-drop=ALL",
                "cap-add=chown",
                "device=/dev/zero:/dev/card0",
                "net=bridge",
                "log-driver=none");

        assertThat(agent.output(task)).containsExactly("bound", "77", "CapBnd:\t0000000000000001", "eth0");
    }

    @Test
    void shouldSendOutputToTheLogDriverAndTheSandbox() throws Exception {
        try (var syslog = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            syslog.setSoTimeout(60_000);
            var task = withParameters(
                    "echo hello",
                    "log-driver=syslog",
                    "log-opt=tag=shop",
                    "log-opt=syslog-address=udp://127.0.0.1:" + syslog.getLocalPort());

            assertThat(agent.output(task)).containsExactly("hello");

            var packet = new DatagramPacket(new byte[1024], 1024);
            syslog.receive(packet);
            assertThat(packet.getData()).asString(StandardCharsets.UTF_8).contains("shop", "hello");
        }
    }

    @Test
    void shouldNameAContainerWithoutTouchingAnotherOfThatName() throws Exception {
        var task = withParameters("echo $MESOS_CONTAINER_NAME; exec sleep 600", "name=" + OWNER);
        var first = agent.launch(task);
        long pid = agent.events.started(first).pid();

        assertThat(agent.failure(task)).contains("another container on this host has the name");
        assertThat(EngineState.ask(engine, CustomNames.reference(OWNER, agent.launched.getLast())))
                .isEqualTo(new EngineState.Absent());
        assertThat(EngineState.ask(engine, OWNER)).isEqualTo(new EngineState.Running(pid, ""));

        agent.runtime.signal(first, 9);
        agent.events.exited(first);
        assertThat(agent.sandbox(first).resolve("stdout")).hasContent(OWNER);
    }

    private static TaskInfoBuilder withParameters(String command, String... pairs) {
        return shell(command)
                .container(Optional.of(DockerContainerizerTest.container(
                        ContainerInfo.Network.NONE, DockerParametersTest.parse(pairs))));
    }
}
