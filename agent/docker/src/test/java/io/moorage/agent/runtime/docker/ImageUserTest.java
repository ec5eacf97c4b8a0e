package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.agent.runtime.HostUser;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.VolumeAccess;
import io.moorage.agent.runtime.extension.ExtendedRuntime;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.FetchUri;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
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

/** A team's container that runs as a user of its image, with a real engine. */
@Tag("docker")
@Tag("root")
class ImageUserTest {
    private static final String OWNER = "test-" + UUID.randomUUID();
    private static final String TEAM = "1900000007:1900000007";
    private static final String RIGHTS = "grep -E 'CapBnd|NoNewPrivs|Seccomp:' /proc/self/status | cut -f2";
    private static final String AS_WEB =
            "echo web:x:70:70::/:/bin/sh >/etc/passwd; echo web:x:70: >/etc/group; su web -c ";

    @TempDir
    static Path directory;

    private static DockerEngine engine;
    private static ExtendedRuntime agent;

    private final Path volume = directory.resolve("roles/" + UUID.randomUUID() + "/data");

    @BeforeAll
    static void start() throws Exception {
        TestEngine.require();
        engine = new DockerEngine(Optional.empty(), Duration.ofSeconds(60));
        TestEngine.image(engine);
        Files.setAttribute(directory, "unix:mode", 0755);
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

    @Test
    void shouldRunAsRootWithBaselineRightsAndKeepTheHostsUsersOut() throws Exception {
        var sandbox = run(task(
                "", "id -u; " + RIGHTS + "; ! mknod null c 1 3 || exit 1; chmod 777 . /data; touch file /data/file"));

        assertThat(Files.readAllLines(sandbox.resolve("stdout"))).containsExactly("0", "00000000200405fb", "1", "2");
        for (var other : List.of("nobody", "1900000008:1900000008")) {
            assertThat(reaches(other, directory.resolve("roles"))).isTrue();
            assertThat(reaches(other, sandbox.resolve("file"))).isFalse();
            assertThat(reaches(other, volume.resolve("file"))).isFalse();
        }
        assertThat(reaches(TEAM, volume))
                .as("the team's processes have their volumes beside it")
                .isTrue();
        assertThatThrownBy(() -> VolumeAccess.admit(volume, user("nobody")))
                .hasMessageContaining("only to the team's user");
    }

    @Test
    void shouldLetASwitchedUserUseFetchedFilesAndArchiveItsPrivateOutput() throws Exception {
        var input = Files.writeString(directory.resolve("input"), "fetched");
        var line = "set -e; cd $MESOS_SANDBOX; ln -s %s link; ".formatted(input) + AS_WEB
                + "'umask 077; mkdir out && cat input >out/result && touch /data/file'";
        var sandbox = run(task("", "")
                .command(new CommandInfo(
                        true,
                        line,
                        List.of(),
                        new TreeMap<>(),
                        List.of(FetchUri.of(input.toString())),
                        Optional.of(TEAM)))
                .files(Optional.of(new TaskFiles(List.of(), List.of("out")))));

        assertThat(Files.readString(sandbox.resolve(TaskFiles.ARCHIVE), StandardCharsets.ISO_8859_1))
                .contains("out/result", "fetched");
        assertThat(Files.getAttribute(volume.resolve("file"), "unix:uid")).isEqualTo(70);
        assertThat(Files.getAttribute(input, "unix:uid"))
                .as("the link's target")
                .isEqualTo(0);
    }

    @Test
    void shouldGiveANewVolumeToTheUserAndThenLeaveItsOwnerAndMode() throws Exception {
        run(task("70:80", "chmod 700 /data; touch /data/file"));

        assertThat(run(task("", "stat -c '%u %a' /data")).resolve("stdout")).hasContent("70 700");
    }

    @Test
    void shouldHandOverWhatTheTeamsUserWroteAndDropCapabilitiesOnRequest() throws Exception {
        user(TEAM).own(Files.createDirectories(volume));
        user(TEAM).own(Files.createFile(volume.resolve("old")));

        assertThat(run(task("70", "echo more >>/data/old; " + RIGHTS, "cap-drop=ALL"))
                        .resolve("stdout"))
                .content()
                .startsWith("0000000000000000");
    }

    @Test
    void shouldNotLockOutAProcessOfAnotherUser() throws Exception {
        var other = Files.setAttribute(Files.createDirectories(volume.resolveSibling("other")), "unix:mode", 0750);
        user("nobody").own(other);

        assertThat(agent.events.failed(launch(task("", ":")).containerId()).sentence())
                .contains("use a named volume");
        assertThat(reaches("nobody", other)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"network=host", "cap-add=NET_RAW", "privileged=true"})
    void shouldNotStartUnconfined(String parameter) {
        assertThat(agent.failure(task("", ":", parameter))).contains("cannot have a user of its image");
    }

    private static HostUser user(String name) throws IOException {
        return HostUsers.named()
                .of(ExtendedRuntime.shell(":")
                        .command(CommandInfo.shell(":", Map.of()).as(Optional.of(name)))
                        .build())
                .orElseThrow();
    }

    private static boolean reaches(String name, Path path) throws IOException {
        assertThat(path).exists();
        return user(name).perform(directory, List.of("test", "-e", path.toString()), Duration.ofSeconds(60));
    }

    private Path run(TaskInfoBuilder task) throws IOException {
        var container = launch(task);
        var exited = agent.events.exited(container.containerId());
        var sandbox = Path.of(container.sandbox());
        assertThat(exited.exit())
                .as("%s %s", exited, Files.readString(sandbox.resolve("stderr")))
                .isEqualTo(new ExitStatus.Exited(0));
        return sandbox;
    }

    private ContainerConfig launch(TaskInfoBuilder task) throws IOException {
        var id = UUID.randomUUID().toString();
        var container = new ContainerConfig(
                new ContainerId(id),
                new FrameworkId("f"),
                task.build(),
                directory.resolve(id + "/runs/" + id).toString(),
                List.of(new ContainerConfig.MountedVolume(
                        Files.createDirectories(volume).toString(), "/data")),
                new TreeMap<>(),
                id.replace("-", ""));
        agent.runtime.launch(container);
        return container;
    }

    private static TaskInfoBuilder task(String user, String command, String... parameters) {
        var all = new ArrayList<>(DockerParametersTest.parse(parameters));
        all.add(new ContainerInfo.Parameter("user", TEAM));
        return ExtendedRuntime.shell("set -e; cd $MESOS_SANDBOX; " + command)
                .container(Optional.of(new ContainerInfo(
                                TestEngine.IMAGE, ContainerInfo.Network.NONE, List.of(), List.of(), all, false, false)
                        .withImageUser(Optional.of(user))));
    }
}
