package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.model.AuthConfig;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** A real registry on loopback, which may require the login "user" with {@link #PASSWORD}. */
final class LoopbackRegistry implements AutoCloseable {
    static final String PASSWORD = "s3:cret";
    private static final String PASSWORD_BCRYPT = "$2b$04$YY83WpnxFfzVf17HcNtCE.tMenTZL6t47hQBPG5BlBkcAgT6.dZKm";

    private final Path directory;
    private final Process process;

    LoopbackRegistry(Path parent, boolean withLogin) throws IOException {
        directory = Files.createTempDirectory(parent, "registry");
        Files.writeString(directory.resolve("htpasswd"), "user:" + PASSWORD_BCRYPT + "\n");
        var config = Files.writeString(directory.resolve("registry.yml"), """
        version: 0.1
        storage: {inmemory: {}}
        http: {addr: "127.0.0.1:0"}
        %s
        """.formatted(
                        withLogin ? "auth: {htpasswd: {realm: test, path: htpasswd}}" : ""));
        process = new ProcessBuilder("docker-registry", "serve", config.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    String address() throws IOException {
        Await.until("the registry listens", () -> loggedAddress().isPresent());
        return loggedAddress().orElseThrow();
    }

    /** Tags and pushes an image, and returns its new name. */
    String push(DockerEngine engine, String image) throws IOException, InterruptedException {
        var repository = address() + "/acme/my--app__1";
        engine.streams().tagImageCmd(image, repository, "latest").exec();
        engine.streams()
                .pushImageCmd(repository)
                .withAuthConfig(new AuthConfig().withUsername("user").withPassword(PASSWORD))
                .start()
                .awaitCompletion();
        return repository;
    }

    private Optional<String> loggedAddress() throws IOException {
        return Pattern.compile("listening on ([0-9.:]+)\"")
                .matcher(Files.readString(directory.resolve("log")))
                .results()
                .map(match -> match.group(1))
                .findFirst();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
