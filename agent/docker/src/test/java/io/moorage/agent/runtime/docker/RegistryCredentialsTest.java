package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.model.AuthConfig;
import io.moorage.api.tenancy.HostGrants;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistryCredentialsTest {
    @TempDir
    Path home;

    @TempDir
    Path sandbox;

    @ParameterizedTest
    @CsvSource({
        "acme/app,https://index.docker.io/v1/,true",
        "docker.io/acme/app:1,https://index.docker.io/v1/,true",
        "index.docker.io/library/app,docker.io,true",
        "app.js:1,docker.io,true",
        "localhost/app,localhost,true",
        "[::1]:5000/my--app,[::1]:5000,true",
        "r.test:5000/a/my__app,https://r.test:5000/v2/,true",
        "r.test:5000/app,r.test,false",
        "r.test.other/app,r.test,false",
        "r.test/app,docker.io,false"
    })
    void shouldUseLoginOnlyForItsRegistry(String image, String key, boolean used) throws Exception {
        configure(home, login(key, "secret"));

        assertThat(find(image).credentials().isPresent()).isEqualTo(used);
    }

    @Test
    void shouldPreferRegistrysHelperAndPassIdentityTokens() throws Exception {
        helper(home, "printf '{\"Username\":\"<token>\",\"Secret\":\"%s\"}' \"$1 $(cat)\"");
        configure(home, "{'credsStore':'absent','credHelpers':{'r.test':'test'}}");

        assertThat(find("r.test/app").credentials().map(AuthConfig::getIdentitytoken))
                .contains("get r.test");
        assertThat(find("other.test/app").description()).contains("'docker-credential-absent' is not on");
    }

    @Test
    void shouldStopWaitingForHelper() throws Exception {
        helper(home, "exec sleep 600");

        assertThatThrownBy(() -> new CredentialProgram(home.toString(), Duration.ofMillis(50)).get("test", "r.test"))
                .hasMessageContaining("did not finish");
    }

    @Test
    void shouldNotRunHelperNamedInSandbox() throws Exception {
        helper(home, "touch " + home.resolve("ran"));
        configure(sandbox, "{'credsStore':'test','credHelpers':{'r.test':'test'}}");

        assertThat(find("r.test/app").description()).contains("found no credentials", "ignored");
        assertThat(home.resolve("ran")).doesNotExist();
    }

    @Test
    void shouldNotFollowLinksInSandbox() throws Exception {
        var target = configure(home, login("r.test", "secret"));
        assertRejected(Files.createSymbolicLink(sandbox.resolve(".docker"), home.resolve(".docker")));
        var file = Files.createDirectory(sandbox.resolve(".docker")).resolve("config.json");
        assertRejected(Files.createSymbolicLink(file, target));
        assertRejected(Files.createLink(file, target));
    }

    @Test
    void shouldRejectOversizedFile() throws Exception {
        configure(sandbox, " ".repeat(DockerConfigFile.BYTES_MAX + 1));

        assertThatThrownBy(() -> find("r.test/app")).hasMessageContaining("larger than");
    }

    @Test
    void shouldReadAnyPasswordAndNeverQuoteDamagedFile() throws Exception {
        for (int seed = 0; seed < 100; seed++) {
            var random = new Random(seed);
            var password = new String(random.ints(20, 32, 256).toArray(), 0, 20);
            var json = login("r.test", password);
            configure(sandbox, json);
            assertThat(find("r.test/app").credentials().map(AuthConfig::getPassword))
                    .as("seed %d", seed)
                    .contains(password);

            var file = configure(sandbox, json.substring(0, random.nextInt(1, json.length())));
            assertThatThrownBy(() -> find("r.test/app"))
                    .as("seed %d", seed)
                    .hasMessage("'%s' is not valid JSON at line 1", file.toRealPath());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "r.test/red/app:1, r.test/red, true",
        "r.test/red@sha256:0, r.test/red/, true",
        "r.test/reddish/app, r.test/red, false",
        "r.test/red/../blue/app, r.test/red, false",
        "r.test.other/app, r.test, false",
        "r.test:5000/app, r.test, false",
        "acme/app, docker.io/acme, true",
        "index.docker.io/acme/app, docker.io/acme, true",
        "busybox, docker.io/library, true",
        "other/app, docker.io/acme, false",
        "r.test/app, *, true"
    })
    void shouldGiveATeamTheAgentsLoginOnlyBelowAGrantedPrefix(String image, String prefix, boolean used)
            throws Exception {
        configure(home, login(DockerConfigFile.registryOf(image), "secret"));
        var grants = new HostGrants(List.of(), List.of(), List.of(prefix));

        var login = credentials(home).find(image, sandbox, ImageAccess.allowsAgentLogin(Optional.of(grants), image));

        assertThat(login.credentials().isPresent()).isEqualTo(used);
        assertThat(login.description().contains("'registry_logins'")).isNotEqualTo(used);
        assertThat(ImageAccess.allowsAgentLogin(Optional.of(HostGrants.NONE), image))
                .isFalse();
    }

    private void assertRejected(Path link) throws IOException {
        assertThatThrownBy(() -> find("r.test/app")).hasMessageContaining("links are not followed");
        Files.delete(link);
    }

    private RegistryCredentials.Login find(String image) throws IOException, InterruptedException {
        return credentials(home).find(image, sandbox, true);
    }

    static RegistryCredentials credentials(Path home) {
        return new RegistryCredentials(Map.of("HOME", home.toString(), "PATH", home.toString()));
    }

    static String login(String registry, String password) {
        return "{'auths':{'%s':{'auth':'%s'}}}"
                .formatted(
                        registry,
                        Base64.getEncoder().encodeToString(("user:" + password).getBytes(StandardCharsets.UTF_8)));
    }

    static Path configure(Path directory, String json) throws IOException {
        return Files.writeString(
                Files.createDirectories(directory.resolve(".docker")).resolve("config.json"), json.replace('\'', '"'));
    }

    static void helper(Path home, String script) throws IOException {
        var file = Files.writeString(home.resolve("docker-credential-test"), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
