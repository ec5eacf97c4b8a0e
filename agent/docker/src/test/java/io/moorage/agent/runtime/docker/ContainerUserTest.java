package io.moorage.agent.runtime.docker;

import static io.moorage.agent.runtime.extension.ExtendedRuntime.shell;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.command.BuildImageResultCallback;
import io.moorage.agent.runtime.extension.ExtendedRuntime;
import io.moorage.api.ContainerInfo;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.isolation.Preparation;
import io.moorage.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The users of containers with a real engine: what isolators learn, and the accounts of roles' users. */
@Tag("docker")
@Tag("full")
@Tag("scenarios")
class ContainerUserTest {
    private static final String OWNER = "test-" + UUID.randomUUID();
    private static final String ROLE = "user=1900000007:1900000007";
    private static final String NAME = "role1900000007";

    @TempDir
    static Path directory;

    private static DockerEngine engine;
    private static ExtendedRuntime agent;
    private static DockerContainerizer runtime;
    private static String withAccounts;

    @BeforeAll
    static void start() throws Exception {
        TestEngine.require();
        engine = new DockerEngine(Optional.empty(), Duration.ofSeconds(60));
        TestEngine.image(engine);
        var context = Files.createDirectory(directory.resolve("image"));
        Files.writeString(context.resolve("Dockerfile"), """
                FROM %s
                RUN echo web:x:70:80::/:/bin/sh >/users && ln -s ../users /etc/passwd && echo staff:x:50: >/etc/group
                ENV LOGNAME=image OWNER=%s
                VOLUME /scratch
                USER web
                """.formatted(TestEngine.IMAGE, OWNER));
        withAccounts = engine.streams()
                .buildImageCmd(context.toFile())
                .exec(new BuildImageResultCallback())
                .awaitImageId();
        var config = DockerConfig.of(OWNER, directory.resolve("docker"), "127.0.0.1");
        agent = new ExtendedRuntime(directory, Duration.ofSeconds(60), plugins -> {
                    runtime = new DockerContainerizer(config, List.of(plugins));
                    return runtime;
                })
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
            engine.streams().removeImageCmd(withAccounts).withForce(true).exec();
            engine.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"workdir=/, 70 80", "user=web:staff, 70 50", "user=70, 70 80", "user=71, 71 0", "user=5:6, 5 6"})
    void shouldTellIsolatorsTheUserThatTheContainerGets(String parameter, String ids) throws Exception {
        agent.put(
                "test",
                launch -> launch.unchanged()
                        .withVariable(
                                "IDS",
                                launch.uid().orElseThrow() + " " + launch.gid().orElseThrow()));

        assertThat(agent.output(task(withAccounts, "echo $IDS; echo $(id -u) $(id -g)", parameter)))
                .containsExactly(ids, ids);
    }

    @Test
    void shouldOpenTheSandboxOnlyToTheUserThatRootSwitchesTo() throws Exception {
        Files.setAttribute(Files.createDirectories(directory.resolve("sandboxes")), "unix:mode", 0755);
        var script = "su web -c 'touch /mnt/mesos/sandbox/file && echo written || echo denied'";

        assertThat(agent.output(task(withAccounts, script, "user=0"))).containsExactly("written");
        assertThat(Files.getPosixFilePermissions(
                        Path.of(agent.launched.getLast().sandbox()).getParent()))
                .isEqualTo(PosixFilePermissions.fromString("rwxr-x---"));
    }

    @Test
    void shouldMeasureTheWritableLayerAndTemporaryVolumes() throws Exception {
        var script = "echo 123456789 >/layer; touch /scratch/volume; echo; sleep 600";
        var id = agent.launch(task(withAccounts, script, "user=0"));
        agent.events.started(id);
        Await.until(
                "it has written",
                () -> agent.sandbox(id).resolve("stdout").toFile().length() > 0);

        assertThat(runtime.disk().containerDirectories().get(id))
                .satisfiesExactly(
                        volume -> assertThat(volume.resolve("_data/volume")).exists(),
                        layer -> assertThat(layer.resolve("layer")).exists());
        assertThat(runtime.disk().containerBytes(volume -> 1000, (layer, log) -> layer))
                .containsEntry(id, 1010L);
    }

    @Test
    void shouldNameTheArchitectureOfAnImageThatFailsOnAnotherCpu() throws Exception {
        var name = "moorage-test/" + OWNER;
        var script = """
                set -e; cd "$1"; mkdir bin; echo none >bin/sh; chmod +x bin/sh
                tar -cf layer.tar bin
                printf '{"architecture":"s390x","os":"linux","config":{},"rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}' \\
                  "$(sha256sum layer.tar | cut -c-64)" >config.json
                printf '[{"Config":"config.json","RepoTags":["%s:latest"],"Layers":["layer.tar"]}]' "$0" >manifest.json
                tar -c layer.tar config.json manifest.json | docker load
                """;
        var root = Files.createDirectory(directory.resolve("foreign")).toString();
        assertThat(new ProcessBuilder("sh", "-c", script, name, root).start().waitFor())
                .isZero();
        try {
            assertThat(agent.events.exited(agent.launch(task(name, ":"))).message())
                    .contains("built for linux/s390x", "Build it for linux/");
            assertThat(agent.events
                            .exited(agent.launch(task(TestEngine.IMAGE, "exit 1")))
                            .message())
                    .isEqualTo("Container exited with status 1");
        } finally {
            engine.streams().removeImageCmd(name).withForce(true).exec();
        }
    }

    @Test
    void shouldTellIsolatorsOfRootAndOfAnUnknownName() throws Exception {
        agent.put("test", launch -> new Preparation.Refused(launch.uid() + "."));

        assertThat(agent.failure(task(TestEngine.IMAGE, ":"))).contains("OptionalInt[0]");
        assertThat(agent.failure(task(withAccounts, ":", "user=other"))).contains("OptionalInt.empty");
    }

    @Test
    void shouldAddTheAccountToThoseOfTheImage() throws Exception {
        var script = "whoami; id -gn; id -u web; grep -c staff /etc/group; echo $USER $LOGNAME $HOME";

        assertThat(agent.output(task(withAccounts, script, ROLE, "env=HOME=/own")))
                .containsExactly(NAME, NAME, "70", "1", NAME + " image /own");
    }

    @Test
    void shouldAddTheAccountToAReadOnlyImageWithoutAccountsAndDeleteItAfterwards() throws Exception {
        var script = "whoami; id -gn; echo $HOME; touch ~%s/file".formatted(NAME);

        assertThat(agent.output(task(TestEngine.IMAGE, script, ROLE, "read-only=true")))
                .containsExactly(NAME, NAME, "/mnt/mesos/sandbox");

        var id = agent.launched.getLast().containerId();
        var copy = directory.resolve("docker/accounts/" + id.value() + ".passwd");
        assertThat(copy).exists();
        agent.runtime.remove(id);
        Await.until("the account is deleted", () -> !Files.exists(copy));
    }

    @Test
    void shouldKeepTheAccountFileThatATaskMounts() throws Exception {
        var own = Files.writeString(directory.resolve("passwd"), "own:x:1900000007:1900000007::/:\n");

        assertThat(agent.output(task(TestEngine.IMAGE, "whoami", ROLE, "volume=" + own + ":/etc/passwd:ro")))
                .containsExactly("own");
    }

    @ParameterizedTest
    @CsvSource({
        "init=false, 0 0",
        "user=root, 0 0",
        "user=daemon, 1 1",
        "user=web, 70 80",
        ROLE + ", 1900000007 1900000007"
    })
    void shouldPreferTheHostsAccountInAContainerOfTypeMesos(String parameter, String ids) throws Exception {
        agent.put(
                "test",
                launch -> launch.unchanged()
                        .withVariable(
                                "IDS",
                                launch.uid().orElseThrow() + " " + launch.gid().orElseThrow()));
        var image = new ContainerInfo(
                withAccounts,
                ContainerInfo.Network.NONE,
                List.of(),
                List.of(),
                DockerParametersTest.parse(parameter),
                false,
                false,
                List.of(),
                true,
                Optional.empty());

        assertThat(agent.output(shell("echo $IDS; echo $(id -u) $(id -g); touch file && echo $LOGNAME")
                        .container(Optional.of(image))))
                .containsExactly(ids, ids, "image");
    }

    private static TaskInfoBuilder task(String image, String command, String... parameters) {
        return shell(command)
                .container(Optional.of(new ContainerInfo(
                        image,
                        ContainerInfo.Network.NONE,
                        List.of(),
                        List.of(),
                        DockerParametersTest.parse(parameters),
                        false,
                        false)));
    }
}
