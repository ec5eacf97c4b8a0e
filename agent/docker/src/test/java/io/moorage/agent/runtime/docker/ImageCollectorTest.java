package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.testing.SmallDocker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pulls and removes images on a real engine with a small disk. */
@Tag("docker")
@Tag("registry")
@Tag("root")
class ImageCollectorTest {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private static SmallDocker docker;
    private static DockerEngine engine;
    private static String first;
    private static String second;
    private static String large;

    @TempDir
    Path state;

    private ImageCollector collector;

    @BeforeAll
    static void start() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "Only root can start a Docker engine.");
        docker = new SmallDocker("size=60m");
        engine = new DockerEngine(Optional.of(docker.host()), DEADLINE);
        first = docker.publish("app:1", 3);
        second = docker.publish("app:2", 3);
        large = docker.publish("large:1", 20);
    }

    @AfterAll
    static void stop() throws IOException {
        if (docker != null) {
            engine.close();
            docker.close();
        }
    }

    @BeforeEach
    void reset() throws IOException {
        docker.run("rm -f disk/filler; docker system prune -af");
        collector = restart(true);
    }

    @Test
    void shouldRemoveTheLeastRecentlyUsedImageEvenAfterARestart() throws Exception {
        collector = restart(false);
        pull(first, second);
        collector.released(first);
        collector.refresh();
        assertThat(removeOne()).as("without --manage-disk").isFalse();

        collector = restart(true);
        assertThat(collector.removeOne(docker.disk(), Duration.ofHours(1)))
                .as("used recently")
                .isFalse();
        assertThat(collector.removeOne(state, Duration.ZERO))
                .as("for another disk")
                .isFalse();
        assertThat(removeOne()).isTrue();

        assertThat(docker.images()).containsExactly(first);
    }

    @Test
    void shouldKeepImagesThatTheOperatorPulledOrTagged() throws Exception {
        docker.run("docker pull " + first);
        pull(first, second);
        docker.run("docker tag %s mine:1".formatted(second));

        assertThat(removeOne()).isFalse();
        assertThat(docker.images()).containsExactlyInAnyOrder(first, second, "mine:1");
    }

    @Test
    void shouldKeepAllTagsForAForeignStoppedContainerAndThenRemoveAll() throws Exception {
        var alias = SmallDocker.REGISTRY + "/alias:1";
        docker.run("docker pull %1$s; docker tag %1$s %2$s; docker push %2$s; docker rmi %1$s %2$s"
                .formatted(first, alias));
        pull(first, alias);
        docker.run("docker create --name other %s sh".formatted(first));

        assertThat(removeOne()).isFalse();
        assertThat(docker.images()).containsExactlyInAnyOrder(first, alias);

        docker.run("docker rm other");
        collector = restart(true);
        assertThat(removeOne()).isTrue();
        assertThat(docker.images()).isEmpty();
    }

    @Test
    void shouldRemoveTheImageThatATagLeftButNotOneThatIsBeingPulled() throws Exception {
        var moving = docker.publish("moving:latest", 0);
        pull(moving);
        docker.run("docker tag %s held:1".formatted(moving));
        docker.publish("moving:latest", 0);
        pull(SmallDocker.REGISTRY + "/moving");
        docker.run("tar -c --files-from /dev/null | docker import - held:1");

        collector.add(moving, () -> {
            assertThat(List.of(removeOne(), removeOne())).containsExactly(true, false);
            return Optional.empty();
        });

        assertThat(docker.images()).containsExactlyInAnyOrder(moving, "held:1");
    }

    @Test
    void shouldCountASharedLayerOnceAndKeepTheParentOfAForeignImage() throws Exception {
        pull(first);
        docker.run("docker create --name base %s sh; docker commit base child:1; docker rm base".formatted(first));

        assertThat(removeOne()).isFalse();
        assertThat(disk(true).imageBytes()).hasValue(Long.valueOf(docker.run("docker inspect -f '{{.Size}}' child:1")));
    }

    @Test
    void shouldKeepTheImageOfATaskThatHasNoContainerYet() throws Exception {
        pull(first, second);
        var info = new ContainerInfo(first, ContainerInfo.Network.NONE, List.of(), List.of(), List.of(), false, false);
        var task = TaskInfo.process(
                        new TaskId("t"), "t", new AgentId("a"), Resources.NONE, CommandInfo.shell("true", Map.of()))
                .toBuilder()
                .container(Optional.of(info))
                .build();
        collector.keepImagesOf(() -> List.of(new ContainerConfig(
                new ContainerId("c"), new FrameworkId("f"), task, state.toString(), new TreeMap<>(), "token")));

        assertThat(List.of(removeOne(), removeOne())).containsExactly(true, false);
        assertThat(docker.images()).containsExactly(first);
    }

    @Test
    void shouldMakeRoomBeforeAPull() throws Exception {
        pull(first);
        docker.fillUntilFree(12);

        pull(second);

        assertThat(docker.images()).containsExactly(second);
    }

    @Test
    void shouldPullAgainAfterRunningOutOfSpace() throws Exception {
        pull(first, second);
        docker.fillUntilFree(19);
        collector = restart(false);
        assertThat(tryPull(large).orElseThrow())
                .contains("does not fit on Docker's disk")
                .doesNotContain("docker login");

        collector = restart(true);
        pull(large);

        assertThat(docker.images()).containsExactly(large);
    }

    @Test
    void shouldRemoveAnImageFromACompletelyFullDisk() throws Exception {
        pull(first);
        docker.fillUntilFree(0);

        assertThat(removeOne()).isTrue();
        assertThat(docker.disk().toFile().getUsableSpace()).isGreaterThan(3 << 20);
    }

    private DockerDisk disk(boolean managed) {
        return new DockerDisk(
                engine, DockerConfig.of("owner", state, "127.0.0.1").managingDisk(managed));
    }

    private ImageCollector restart(boolean managed) {
        return new ImageCollector(engine, disk(managed), state);
    }

    private boolean removeOne() {
        return collector.removeOne(docker.disk(), Duration.ZERO);
    }

    private void pull(String... names) throws Exception {
        for (var name : names) {
            assertThat(tryPull(name)).isEmpty();
        }
    }

    private Optional<String> tryPull(String name) throws Exception {
        var images = new Images(engine, DEADLINE, new RegistryCredentials(Map.of("HOME", state.toString())));
        return collector.add(name, () -> images.pull(name, state, Optional.empty(), true, progress -> {}));
    }
}
