package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.AuthConfig;
import io.moorage.agent.runtime.extension.ExtendedRuntime;
import io.moorage.agent.runtime.names.TaskNames;
import io.moorage.api.Blob;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.tenancy.HostGrants;
import io.moorage.testkit.runtime.Events;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which roles may run an image that a real engine pulled from a registry with a password. */
@Tag("docker")
@Tag("registry")
class ImageAccessTest {
    private static final String PASSWORD = LoopbackRegistry.PASSWORD;

    private final String owner = "test-" + UUID.randomUUID();
    private final Events events = new Events();
    private final Map<ContainerId, Role> roles = new ConcurrentHashMap<>();
    private final Map<ContainerId, Blob> secrets = new ConcurrentHashMap<>();

    @TempDir
    Path directory;

    private DockerEngine engine;
    private LoopbackRegistry registry;
    private DockerContainerizer runtime;
    private String name;
    private String imageId;

    @BeforeEach
    void start() throws Exception {
        TestEngine.require();
        engine = new DockerEngine(Optional.empty(), Duration.ofSeconds(60));
        registry = new LoopbackRegistry(directory, true);
        TestEngine.image(engine);
        var source = engine.streams()
                .createContainerCmd(TestEngine.IMAGE)
                .withCmd(owner)
                .exec()
                .getId();
        imageId = engine.streams().commitCmd(source).exec();
        engine.streams().removeContainerCmd(source).exec();
        name = registry.push(engine, imageId);
        engine.streams().removeImageCmd(name).exec();
        open();
        assertRuns(launch("red", name, PASSWORD));
    }

    private void open() {
        runtime = new DockerContainerizer(
                DockerConfig.of(owner, directory.resolve("docker"), "127.0.0.1"),
                List.of(),
                id -> Optional.ofNullable(secrets.get(id)),
                TaskNames.Source.NONE);
        runtime.imageAccess().findRolesWith(id -> Optional.ofNullable(roles.get(id)));
        runtime.recover(List.of(), events);
    }

    @AfterEach
    void stop() {
        if (runtime != null) {
            runtime.close();
            registry.close();
            TestEngine.sweep(engine, owner);
            engine.streams().removeImageCmd(imageId).withForce(true).exec();
            engine.close();
        }
    }

    @Test
    void shouldRunAnImageOnlyForRolesThatPulledItAlsoAfterARestart() throws Exception {
        var image = engine.streams().inspectImageCmd(name).exec();
        runtime.close();
        open();

        for (var reference :
                List.of(name, name + ":latest", image.getRepoDigests().getFirst())) {
            assertThat(events.failed(launch("blue", reference, "")).sentence())
                    .contains("found no credentials", "pull secret");
        }
        for (var id :
                List.of(image.getId(), image.getId().substring(7), image.getId().substring(7, 15))) {
            assertThat(events.failed(launch("blue", id, "")).sentence()).contains("for an image ID");
        }
        assertThat(events.failed(launch("blue", name, "wrong")).sentence()).contains("used the pull secret");
        assertRuns(launch("blue", image.getRepoDigests().getFirst(), PASSWORD));
        registry.close();
        assertRuns(launch("red", name, "rotated"));
        assertThat(events.failed(launch("green", name, PASSWORD)).sentence()).contains("cannot be pulled");
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldOpenAnImageThatNeedsNoCredentials() throws Exception {
        try (var withoutLogin = new LoopbackRegistry(directory, false)) {
            assertRuns(launch("blue", withoutLogin.push(engine, name), ""));
        }

        assertRuns(launch("green", name, ""));
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldNotRestrictLocalImages() throws Exception {
        assertRuns(launch("blue", TestEngine.IMAGE, ""));
    }

    @Test
    void shouldPullFromLoopbackForATeamOnlyWithAGrant() throws Exception {
        runtime.imageAccess().findGrantsWith(id -> Optional.of(HostGrants.NONE));
        assertThat(events.failed(launch("blue", name, PASSWORD)).sentence()).contains("'local_urls'");

        var grants = new HostGrants(List.of("http://localhost:*"), List.of(), List.of());
        runtime.imageAccess().findGrantsWith(id -> Optional.of(grants));
        assertThat(events.failed(launch("blue", name, "")).sentence()).contains("'registry_logins'");
        assertRuns(launch("blue", name, PASSWORD));
    }

    @Test
    void shouldOpenAnImageFromTheAgentsLoginOnlyToTasksThatMayUseThatLogin() throws Exception {
        var access = runtime.imageAccess();
        var ofAgent = new RegistryCredentials.Login(Optional.of(new AuthConfig()), "the agent's", false);
        assertThat(access.pull(container("ops", name, ""), ofAgent, Optional::empty))
                .isEmpty();
        var other = container("blue", name, "");
        assertThat(access.isClosedTo(other)).isFalse();

        access.findGrantsWith(id -> Optional.of(HostGrants.NONE));
        assertThat(access.isClosedTo(other)).isTrue();

        var grants = new HostGrants(List.of(), List.of(), List.of(DockerConfigFile.registryOf(name)));
        access.findGrantsWith(id -> Optional.of(grants));
        assertThat(access.isClosedTo(other)).isFalse();
    }

    private void assertRuns(ContainerId id) {
        assertThat(events.exited(id).exit()).isEqualTo(new ExitStatus.Exited(7));
    }

    private static String login(String password) {
        return Base64.getEncoder().encodeToString(("user:" + password).getBytes(StandardCharsets.UTF_8));
    }

    private ContainerId launch(String role, String image, String password) {
        var container = container(role, image, password);
        runtime.launch(container);
        return container.containerId();
    }

    private ContainerConfig container(String role, String image, String password) {
        var id = new ContainerId(UUID.randomUUID().toString());
        roles.put(id, new Role(role));
        if (!password.isEmpty()) {
            secrets.put(
                    id,
                    Blob.utf8("{\"auths\": {\"%s\": {\"auth\": \"%s\"}}}"
                            .formatted(DockerConfigFile.registryOf(name), login(password))));
        }
        var task = ExtendedRuntime.shell("exit 7")
                .container(Optional.of(new ContainerInfo(
                        image, ContainerInfo.Network.HOST, List.of(), List.of(), List.of(), false, false)))
                .build();
        return new ContainerConfig(
                id, new FrameworkId("f"), task, directory.resolve(id.value()).toString(), new TreeMap<>(), "token");
    }
}
