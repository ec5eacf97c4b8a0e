package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.command.BuildImageResultCallback;
import io.moorage.agent.runtime.extension.ExtendedRuntime;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ImageResolution;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.TaskSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The resolution of tags, with a real engine and registry. */
@Tag("docker")
@Tag("registry")
class ImageTagsTest {
    @TempDir
    Path directory;

    private final String owner = "test-" + UUID.randomUUID();
    private final List<String> images = new ArrayList<>();
    private DockerEngine engine;
    private ExtendedRuntime agent;
    private LoopbackRegistry registry;

    private record Run(String content, Optional<String> digest) {}

    @BeforeEach
    void start() throws Exception {
        TestEngine.require();
        engine = new DockerEngine(Optional.empty(), Duration.ofSeconds(60));
        TestEngine.image(engine);
        registry = new LoopbackRegistry(directory, false);
        var config = DockerConfig.of(owner, directory.resolve("docker"), "127.0.0.1");
        agent = new ExtendedRuntime(
                        directory, Duration.ofSeconds(60), plugins -> new DockerContainerizer(config, List.of(plugins)))
                .recover(List.of());
    }

    @AfterEach
    void stop() {
        if (agent != null) {
            agent.close();
            registry.close();
            TestEngine.sweep(engine, owner);
            images.forEach(image ->
                    engine.streams().removeImageCmd(image).withForce(true).exec());
            engine.close();
        }
    }

    @Test
    void shouldResolveATagToTheRegistrysImageAndRunAPinnedOneAfterItMoved() throws Exception {
        var first = image("1");
        var tag = registry.push(engine, first);
        registry.push(engine, image("2"));
        engine.streams().tagImageCmd(first, tag, "latest").exec();

        var stale = run(tag, ImageResolution.PRESENT);
        var newest = run(tag, ImageResolution.NEWEST);

        assertThat(stale.content() + newest.content()).isEqualTo("12");
        assertThat(newest.digest().orElseThrow())
                .startsWith("sha256:")
                .isNotEqualTo(stale.digest().orElseThrow());
        assertThat(run(tag + ":latest@" + stale.digest().orElseThrow(), ImageResolution.PINNED)
                        .content())
                .isEqualTo("1");
        registry.close();
        assertThat(run(tag, ImageResolution.NEWEST)).as("without the registry").isEqualTo(newest);
    }

    @Test
    void shouldRunAnImageThatOnlyTheAgentHas() throws Exception {
        var tag = registry.push(engine, image("pushed"));
        var pushed = run(tag, ImageResolution.NEWEST);
        var unknown = tag + "@sha256:" + "0".repeat(64);
        assertThat(agent.failure(task(unknown, ImageResolution.PINNED))).contains("cannot be pulled");

        engine.streams().tagImageCmd(image("local"), tag, "latest").exec();

        assertThat(run(tag, ImageResolution.NEWEST)).isEqualTo(new Run("local", Optional.empty()));
        assertThat(run(tag + "@" + pushed.digest().orElseThrow(), ImageResolution.PINNED)
                        .content())
                .isEqualTo("pushed");
        assertThat(run(unknown, ImageResolution.PINNED).content()).isEqualTo("local");
    }

    private String image(String content) throws IOException {
        var context = Files.createTempDirectory(directory, "image");
        Files.writeString(
                context.resolve("Dockerfile"),
                "FROM %s\nENV CONTENT=%s OWNER=%s\n".formatted(TestEngine.IMAGE, content, owner));
        images.add(engine.streams()
                .buildImageCmd(context.toFile())
                .exec(new BuildImageResultCallback())
                .awaitImageId());
        return images.getLast();
    }

    private Run run(String image, ImageResolution how) throws IOException {
        var output = agent.output(task(image, how));
        return new Run(
                output.getFirst(),
                agent.events
                        .started(agent.launched.getLast().containerId())
                        .report()
                        .imageDigest());
    }

    private static TaskInfoBuilder task(String image, ImageResolution how) {
        return ExtendedRuntime.shell("")
                .command(CommandInfo.shell("echo $CONTENT", Map.of()))
                .settings(TaskSettings.NONE.withImageResolution(how))
                .container(Optional.of(new ContainerInfo(
                        image, ContainerInfo.Network.NONE, List.of(), List.of(), List.of(), false, false)));
    }
}
