package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.docker.MockRegistry.Delay;
import io.moorage.agent.runtime.extension.ExtendedRuntime;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Preparation;
import io.moorage.testing.Await;
import io.moorage.testkit.runtime.Events;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Pulls by a real engine from a registry that is slow. */
@Tag("docker")
class ImagePullTest {
    private final String owner = "test-" + UUID.randomUUID();
    private final Events events = new Events();

    @TempDir
    Path directory;

    private DockerEngine engine;
    private MockRegistry registry;
    private DockerContainerizer runtime;

    @BeforeEach
    void start() throws Exception {
        TestEngine.require();
        engine = new DockerEngine(Optional.empty(), Duration.ofSeconds(60));
        registry = new MockRegistry(directory);
        open(Duration.ofMinutes(5));
    }

    private void open(Duration stallTimeout) {
        if (runtime != null) {
            runtime.close();
        }
        var config = DockerConfig.of(owner, directory.resolve("docker"), "127.0.0.1", stallTimeout);
        runtime = new DockerContainerizer(config, List.of());
        runtime.recover(List.of(), events);
    }

    @AfterEach
    void stop() throws EngineUnavailableException {
        if (runtime == null) {
            return;
        }
        runtime.close();
        registry.close();
        TestEngine.sweep(engine, owner);
        var images = new Images(engine, Duration.ZERO, new RegistryCredentials(Map.of()));
        for (var image : registry.images()) {
            if (images.present(image.name())) {
                engine.streams().removeImageCmd(image.name()).withForce(true).exec();
            }
        }
        engine.close();
    }

    @Test
    void shouldCancelThePullOfAKilledTask() throws Exception {
        // given
        var image = registry.add(Delay.SLOW);
        var task = launch(image.name());
        Await.until("the layer is requested", () -> image.downloads().get() == 1);

        // when
        runtime.signal(task, 15);

        // then
        assertThat(events.exited(task).exit()).isEqualTo(new ExitStatus.Signalled(15));
        Await.until("the engine hangs up", () -> image.aborts().get() == 1);
        assertThat(events.of(task)).hasSize(1);
        assertThat(TestEngine.containersOf(engine, owner)).isEmpty();
    }

    @Test
    void shouldContinueASharedPullAndPullOtherImagesMeanwhile() throws Exception {
        // given
        var slow = registry.add(Delay.SLOW);
        var killed = Stream.generate(() -> launch(slow.name())).limit(3).toList();
        var survivor = launch(slow.name());
        Await.until(
                "the last task has joined", () -> events.progressOf(survivor).size() > 1);
        var fast = registry.add(Delay.SLOW);
        fast.release();
        assertThat(events.exited(launch(fast.name())).exit()).isEqualTo(new ExitStatus.Exited(7));

        // when
        killed.forEach(task -> runtime.signal(task, 15));
        killed.forEach(events::exited);
        slow.release();

        // then
        assertThat(events.exited(survivor).exit()).isEqualTo(new ExitStatus.Exited(7));
        assertThat(slow.downloads()).hasValue(1);
        assertThat(killed).allSatisfy(task -> assertThat(events.of(task)).hasSize(1));
    }

    @ParameterizedTest
    @EnumSource(names = {"STALLED", "SILENT"})
    void shouldFailAPullWithoutProgress(Delay delay) throws Exception {
        open(Duration.ofSeconds(1));

        var task = launch(registry.add(delay).name());

        assertThat(events.failed(task).sentence()).contains("no progress for 1 s", "--pull-stall-timeout");
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldPullBeforeIsolatorsWithoutHoldingPluginsOrKills() throws Exception {
        runtime.close();
        var config = DockerConfig.of(owner, directory.resolve("docker"), "127.0.0.1");
        try (var agent = new ExtendedRuntime(
                        directory, Duration.ofSeconds(60), plugins -> new DockerContainerizer(config, List.of(plugins)))
                .recover(List.of())) {
            agent.put("test", launch -> new Preparation.Refused("replaced"));
            var image = registry.add(Delay.SLOW);
            var task = ExtendedRuntime.shell("exit $CODE")
                    .container(Optional.of(new ContainerInfo(
                            image.name(), ContainerInfo.Network.NONE, List.of(), List.of(), List.of(), true, false)));
            var killed = agent.launch(task);
            Await.until("the layer is requested", () -> image.downloads().get() == 1);
            agent.runtime.signal(killed, 15);
            assertThat(agent.events.exited(killed).exit()).isEqualTo(new ExitStatus.Signalled(15));
            Await.until("the engine hangs up", () -> image.aborts().get() == 1);

            var waiting = agent.launch(task);
            Await.until("the layer is requested again", () -> image.downloads().get() == 2);
            agent.put(
                    "test",
                    launch -> launch.unchanged()
                            .withVariable("CODE", "7" + launch.uid().orElseThrow()));
            image.release();

            assertThat(agent.events.exited(waiting).exit()).isEqualTo(new ExitStatus.Exited(70));
            assertThat(agent.events.progressOf(waiting))
                    .filteredOn(message -> message.endsWith(image.name() + "'."))
                    .hasSize(1);
        }
    }

    @Test
    void shouldNotTakeAMissingVolumePluginOrContainerForAMissingImage() throws Exception {
        TestEngine.image(engine);

        var task = launch(TestEngine.IMAGE, new ContainerInfo.Parameter("volumes-from", "absent-" + owner));

        assertThat(events.failed(task).sentence()).contains("absent-" + owner).doesNotContain("image");
        assertThat(events.progressOf(task)).isEmpty();
    }

    private ContainerId launch(String image, ContainerInfo.Parameter... parameters) {
        var id = new ContainerId(UUID.randomUUID().toString());
        var info = new ContainerInfo(
                image, ContainerInfo.Network.NONE, List.of(), List.of(), List.of(parameters), false, false);
        var task = TaskInfo.process(
                        new TaskId("t"),
                        "t",
                        new AgentId("a"),
                        Resources.of(0.1, 32, 0),
                        CommandInfo.shell("exit 7", Map.of()))
                .toBuilder()
                .container(Optional.of(info))
                .build();
        runtime.launch(new ContainerConfig(
                id, new FrameworkId("f"), task, directory.resolve(id.value()).toString(), new TreeMap<>(), "token"));
        return id;
    }
}
