package io.moorage.agent.runtime.docker;

import static io.moorage.agent.runtime.docker.RegistryCredentialsTest.configure;
import static io.moorage.agent.runtime.docker.RegistryCredentialsTest.credentials;
import static io.moorage.agent.runtime.docker.RegistryCredentialsTest.helper;
import static io.moorage.agent.runtime.docker.RegistryCredentialsTest.login;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.github.dockerjava.api.model.AuthConfig;
import io.moorage.api.Blob;
import io.moorage.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pulls from a password-protected registry on loopback. */
@Tag("docker")
@Tag("registry")
class PrivateRegistryTest {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String PASSWORD = "s3:cret";
    private static final String PASSWORD_BCRYPT = "$2b$04$YY83WpnxFfzVf17HcNtCE.tMenTZL6t47hQBPG5BlBkcAgT6.dZKm";

    @TempDir
    Path home;

    @TempDir
    Path sandbox;

    @Test
    void shouldReadCredentialsAtEachPull() throws Exception {
        TestEngine.require();
        var registry = startRegistry();
        try (var engine = new DockerEngine(Optional.empty(), DEADLINE)) {
            Await.until("the registry listens", () -> address().isPresent());
            var address = address().orElseThrow();
            var repository = address + "/acme/my--app__1";
            TestEngine.image(engine);
            engine.streams().tagImageCmd(TestEngine.IMAGE, repository, "latest").exec();
            try {
                engine.streams()
                        .pushImageCmd(repository)
                        .withAuthConfig(new AuthConfig().withUsername("user").withPassword(PASSWORD))
                        .start()
                        .awaitCompletion();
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
        } finally {
            registry.destroyForcibly().waitFor();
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

    private Process startRegistry() throws IOException {
        Files.writeString(home.resolve("htpasswd"), "user:" + PASSWORD_BCRYPT + "\n");
        var config = Files.writeString(home.resolve("registry.yml"), """
                version: 0.1
                storage: {inmemory: {}}
                http: {addr: "127.0.0.1:0"}
                auth: {htpasswd: {realm: test, path: htpasswd}}
                """);
        return new ProcessBuilder("docker-registry", "serve", config.toString())
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile())
                .start();
    }

    private Optional<String> address() {
        try {
            return Pattern.compile("listening on ([0-9.:]+)\"")
                    .matcher(Files.readString(home.resolve("log")))
                    .results()
                    .map(match -> match.group(1))
                    .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
