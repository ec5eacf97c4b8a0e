package io.moorage.plugin.podman;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ContainerInfo.Parameter;
import io.moorage.api.ExitStatus;
import io.moorage.api.Resources;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.settings.Settings;
import io.moorage.testing.Await;
import io.moorage.testkit.runtime.ContainerizerContract;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("podman")
@Tag("root")
class PodmanRuntimeTest extends ContainerizerContract {
    private static PodmanStore store;

    private String image = PodmanStore.IMAGE;
    private final List<Parameter> parameters = new ArrayList<>(List.of(new Parameter("workdir", "/mnt/mesos/sandbox")));

    @BeforeAll
    static void createStore() throws IOException {
        store = new PodmanStore();
    }

    @AfterAll
    static void deleteStore() throws IOException {
        try {
            assertThat(store.run("$PODMAN ps --all --quiet; $PODMAN secret ls --format '{{.Name}}'"))
                    .isEmpty();
        } finally {
            store.close();
        }
    }

    @Override
    protected Containerizer open() {
        var runtime = new PodmanRuntime();
        Settings.apply(List.of(runtime), Map.of("options", store.options()));
        runtime.open(context());
        return runtime;
    }

    @Override
    protected Optional<ContainerInfo> container() {
        return Optional.of(
                new ContainerInfo(image, ContainerInfo.Network.HOST, List.of(), List.of(), parameters, false, false));
    }

    /** The kernel shields the first process of a container from its own signals. */
    @Override
    protected ExitStatus ofKillingItself() {
        return new ExitStatus.Exited(0);
    }

    @Override
    protected void endAll(List<ContainerConfig> all) {
        all.forEach(config -> containerizer.remove(config.containerId()));
        Await.until(
                "every container is removed",
                () -> Path.of(context().stateDirectory()).toFile().list().length == 0);
    }

    @Test
    void shouldReportAContainerThatExceedsItsMemory() {
        var task = config(
                CommandInfo.shell("exec dd if=/dev/zero of=/dev/null bs=64M count=1", Map.of()),
                path(),
                Resources.of(0.1, 16, 0));

        containerizer.launch(task);

        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.OutOfMemory());
    }

    @Test
    void shouldGiveAnotherUserTheSandboxAndVariablesOfSeveralLines() {
        parameters.add(new Parameter("user", "1234"));
        var environment = path();
        environment.put("KEY", "a,b\n c");
        var task = config(
                CommandInfo.shell("echo \"$(id -u) $KEY\" >made", Map.of()), environment, Resources.of(0.1, 32, 0));

        containerizer.launch(task);

        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Exited(0));
        assertThat(Path.of(task.sandbox(), "made")).hasContent("1234 a,b\n c");
    }

    @Test
    void shouldKeepTheOutputThatIsWrittenWhileNoAgentRuns() throws IOException {
        var task = shell("echo before; while [ ! -e go ]; do sleep 0.02; done; echo after");
        containerizer.launch(task);
        events.started(task.containerId());

        containerizer.close();
        go(task);

        Await.until(
                "the output is complete",
                () -> Files.readString(Path.of(task.sandbox(), "stdout")).equals("before\nafter\n"));
    }

    @Test
    void shouldNotInventAnExitCodeWhenConmonWasKilled() throws IOException {
        var task = shell("while [ ! -e go ]; do sleep 0.02; done");
        containerizer.launch(task);
        var conmon = ProcessHandle.of(events.started(task.containerId()).pid())
                .orElseThrow()
                .parent()
                .orElseThrow();
        assertThat(conmon.info().command().orElseThrow()).endsWith("/conmon");

        conmon.destroyForcibly();
        Await.until("conmon has exited", () -> !conmon.isAlive());
        go(task);

        assertThat(events.exited(task.containerId()).exit()).isEqualTo(new ExitStatus.Unknown());
    }

    @Test
    void shouldKillATaskWhoseRegistryHangsAndNameAnImageThatCannotBePulled() throws IOException {
        try (var registry = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            image = "127.0.0.1:%d/app:1".formatted(registry.getLocalPort());
            var hanging = shell("true");
            containerizer.launch(hanging);
            try (var connection = registry.accept()) {
                assertThat(connection.isConnected()).isTrue();
                containerizer.signal(hanging.containerId(), SIGTERM);
                assertThat(events.exited(hanging.containerId()).exit()).isEqualTo(new ExitStatus.Signalled(SIGTERM));
            }
            assertThat(events.progressOf(hanging.containerId()))
                    .containsExactly("Pulling image '%s'.".formatted(image));
        }
        image = "NOT VALID";
        var invalid = shell("true");

        containerizer.launch(invalid);

        assertThat(events.failed(invalid.containerId()).sentence()).contains("cannot pull image 'NOT VALID'");
    }
}
