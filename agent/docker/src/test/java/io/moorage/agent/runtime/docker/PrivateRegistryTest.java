package io.moorage.agent.runtime.docker;

import static io.moorage.agent.runtime.docker.RegistryCredentialsTest.configure;
import static io.moorage.agent.runtime.docker.RegistryCredentialsTest.credentials;
import static io.moorage.agent.runtime.docker.RegistryCredentialsTest.helper;
import static io.moorage.agent.runtime.docker.RegistryCredentialsTest.login;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.moorage.api.Blob;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pulls from a password-protected registry on loopback. */
@Tag("docker")
@Tag("registry")
class PrivateRegistryTest {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String PASSWORD = LoopbackRegistry.PASSWORD;

    @TempDir
    Path home;

    @TempDir
    Path sandbox;

    @Test
    void shouldReadCredentialsAtEachPull() throws Exception {
        TestEngine.require();
        try (var registry = new LoopbackRegistry(home, true);
                var engine = new DockerEngine(Optional.empty(), DEADLINE)) {
            var address = registry.address();
            TestEngine.image(engine);
            var repository = registry.push(engine, TestEngine.IMAGE);
            try {
                var images = new Images(engine, DEADLINE, credentials(home));
                checkLogins(
                        address,
                        () -> images.pull(repository, sandbox, Optional.empty(), true, progress -> {})
                                .orElse(""));
                Function<String, Optional<String>> withSecret = config -> assertDoesNotThrow(() -> images.pull(
                        repository, sandbox, Optional.of(Blob.utf8(config.replace('\'', '"'))), true, progress -> {}));
                assertThat(withSecret.apply(login(address, PASSWORD))).isEmpty();
                assertThat(withSecret.apply(login(address, "outdated")).orElseThrow())
                        .contains("used the pull secret")
                        .doesNotContain("outdated");
                assertThat(withSecret.apply("hunter2").orElseThrow())
                        .contains("not valid JSON")
                        .doesNotContain("hunter2");
            } finally {
                engine.streams().removeImageCmd(repository).withForce(true).exec();
            }
        }
    }

    private void checkLogins(String address, Callable<String> pullError) throws Exception {
        assertThat(pullError.call()).contains("found no credentials", "docker login");

        configure(home, login(address, PASSWORD));
        assertThat(pullError.call()).isEmpty();

        helper(home, "echo '{\"Username\":\"user\",\"Secret\":\"%s\"}'".formatted(PASSWORD));
        configure(home, "{'auths':{'%s':{}},'credsStore':'test'}".formatted(address));
        assertThat(pullError.call()).isEmpty();

        configure(home, login(address, "outdated"));
        assertThat(pullError.call()).contains("used the agent's credentials").doesNotContain("outdated");

        configure(sandbox, login(address, PASSWORD));
        assertThat(pullError.call()).isEmpty();
    }
}
