package io.moorage.agent.runtime.docker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.extension.ExtendedRuntime;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.ImageSettings;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.TaskSettings;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.testing.Await;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A container with an internal network, with a real engine. */
@Tag("docker")
@Tag("root")
class InternalNetworkTest {
    private static final String OWNER = "test-" + UUID.randomUUID();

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

    @AfterAll
    static void stop() {
        if (agent != null) {
            agent.close();
            TestEngine.sweep(engine, OWNER);
            engine.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRejectEvenTheFirstConnectionAndStillRespond(boolean internal) throws Exception {
        var first = launch(task(false, "ip route | awk '/default/ {print $3}' >gateway"));
        agent.events.exited(first.containerId());
        var gateway = Files.readString(Path.of(first.sandbox(), "gateway")).strip();
        try (var server = new ServerSocket(0, 1, InetAddress.getByName(gateway))) {
            var container = launch(task(internal, """
                    result=$(nc %s %d -e true && echo open || echo closed)
                    nc -l -p 8080 -e echo $result &
                    until netstat -ltn | grep -q 8080; do sleep 0.1; done
                    hostname -i >new; mv new address; sleep 600""".formatted(gateway, server.getLocalPort())));
            var address = Path.of(container.sandbox(), "address");
            Await.until("the container listens", () -> Files.exists(address));

            try (var client = new Socket(Files.readString(address).strip(), 8080)) {
                assertThat(new String(client.getInputStream().readAllBytes(), UTF_8))
                        .isEqualToIgnoringNewLines(internal ? "closed" : "open");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldTakeAwayRawSocketsAndTheHostsNameServers(boolean internal) throws Exception {
        var container = launch(task(
                internal,
                "(echo raw $((0x$(awk '/CapBnd/ {print $2}' /proc/self/status) >> 13 & 1)); cat /etc/resolv.conf) >seen",
                "cap-drop=MKNOD"));
        agent.events.exited(container.containerId());

        var seen = Files.readAllLines(Path.of(container.sandbox(), "seen"));

        assertThat(seen).contains(internal ? "raw 0" : "raw 1");
        assertThat(seen.contains("nameserver 127.0.0.1")).isEqualTo(internal);
    }

    @Test
    void shouldNotStartWithAnOpenNetwork() {
        assertThat(agent.failure(task(true, ":", "mac-address=02:00:00:00:00:07")))
                .contains("cannot be internal");
        assertThat(agent.failure(task(true, ":", "network=host"))).contains("cannot be internal");
    }

    private static ContainerConfig launch(TaskInfoBuilder task) {
        var id = UUID.randomUUID().toString();
        var container = new ContainerConfig(
                new ContainerId(id),
                new FrameworkId("f"),
                task.build(),
                directory.resolve(id + "/runs/" + id).toString(),
                List.of(),
                new TreeMap<>(),
                id.replace("-", ""));
        agent.runtime.launch(container);
        return container;
    }

    private static TaskInfoBuilder task(boolean internal, String command, String... parameters) {
        return ExtendedRuntime.shell(":")
                .command(CommandInfo.shell("cd $MESOS_SANDBOX; " + command, Map.of()))
                .settings(TaskSettings.of(
                        new ImageSettings(false, internal, List.of(), List.of(), new TreeMap<>(), Optional.empty()),
                        false))
                .container(Optional.of(new ContainerInfo(
                        TestEngine.IMAGE,
                        ContainerInfo.Network.BRIDGE,
                        List.of(),
                        List.of(),
                        DockerParametersTest.parse(parameters),
                        false,
                        false)));
    }
}
