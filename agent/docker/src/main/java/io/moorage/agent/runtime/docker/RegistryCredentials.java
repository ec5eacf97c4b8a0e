package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.model.AuthConfig;
import io.moorage.api.Blob;
import io.moorage.api.tenancy.HostGrants;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the credentials for a pull: first in the task's sandbox, then in the agent's Docker configuration. Caches nothing. */
final class RegistryCredentials {
    private static final Duration HELPER_TIMEOUT = Duration.ofSeconds(30);
    private static final List<String> FILES = List.of(".docker/config.json", ".dockercfg");

    /**
     * The result of a lookup.
     *
     * @param description where the credentials came from, or why there are none
     * @param ofTask whether they are the task's own, which other tasks lack
     */
    record Login(Optional<AuthConfig> credentials, String description, boolean ofTask) {
        @Override
        public String toString() {
            return description;
        }
    }

    private final List<Path> agentFiles;
    private final CredentialProgram helpers;

    /** Uses DOCKER_CONFIG, HOME and PATH of the agent's environment. */
    RegistryCredentials(Map<String, String> environment) {
        var directory = environment.getOrDefault("DOCKER_CONFIG", "");
        var home = Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
        agentFiles = directory.isEmpty()
                ? FILES.stream().map(home::resolve).toList()
                : List.of(Path.of(directory, "config.json"));
        helpers =
                new CredentialProgram(environment.getOrDefault("PATH", "/usr/local/bin:/usr/bin:/bin"), HELPER_TIMEOUT);
    }

    /**
     * Looks up the login for an image. A fault in the agent's configuration gives no credentials, so public images still work.
     *
     * @param agentLogin whether the task may use the agent's credentials
     * @throws IOException if the sandbox has an invalid file
     */
    Login find(String image, Path sandbox, boolean agentLogin) throws IOException, InterruptedException {
        var registry = DockerConfigFile.registryOf(image);
        var note = "";
        for (var name : FILES) {
            if (Files.exists(sandbox.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                var file = new DockerConfigFile(sandbox, name);
                var credentials = file.credentials(registry);
                if (credentials.isPresent()) {
                    return new Login(credentials, "used the credentials in the sandbox's " + name, true);
                }
                if (file.helper(registry).isPresent()) {
                    note = "; credential helpers named in a sandbox are ignored";
                }
            }
        }
        if (!agentLogin) {
            return new Login(
                    Optional.empty(),
                    "sent no credentials, because launch policy rule '%s' does not grant the agent's%s"
                            .formatted(HostGrants.REGISTRY_LOGINS, note),
                    false);
        }
        try {
            var credentials = ofAgent(registry);
            return new Login(
                    credentials,
                    (credentials.isPresent() ? "used the agent's credentials" : "found no credentials") + note,
                    false);
        } catch (IOException e) {
            return new Login(Optional.empty(), "sent no credentials because " + e.getMessage() + note, false);
        }
    }

    /** Looks up the login in a task's pull secret, which replaces all other sources. */
    static Login ofSecret(String image, Blob config) throws IOException {
        var credentials = new DockerConfigFile(config).credentials(DockerConfigFile.registryOf(image));
        return new Login(
                credentials,
                credentials.isPresent() ? "used the pull secret" : "the pull secret has no login for this registry",
                credentials.isPresent());
    }

    private Optional<AuthConfig> ofAgent(String registry) throws IOException, InterruptedException {
        var path = agentFiles.stream().filter(Files::isRegularFile).findFirst();
        if (path.isEmpty()) {
            return Optional.empty();
        }
        var file = new DockerConfigFile(path.get());
        var helper = file.helper(registry);
        var credentials = helper.isPresent() ? helpers.get(helper.get(), registry) : Optional.<AuthConfig>empty();
        return credentials.isPresent() ? credentials : file.credentials(registry);
    }
}
