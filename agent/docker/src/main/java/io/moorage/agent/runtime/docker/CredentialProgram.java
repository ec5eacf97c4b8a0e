package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.model.AuthConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Runs a Docker credential helper: {@code docker-credential-NAME get}, with the registry on standard input. */
record CredentialProgram(String searchPath, Duration timeout) {
    /** Returns the helper's credentials. Errors omit its output, because the task's owner can read them. */
    Optional<AuthConfig> get(String name, String registry) throws IOException, InterruptedException {
        var program = "docker-credential-" + name;
        var process = new ProcessBuilder(locate(program).toString(), "get")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        var exchange = new FutureTask<>(() -> exchange(process, program, registry));
        Thread.ofPlatform().daemon().name("docker-credentials").start(exchange);
        try {
            return exchange.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IOException("'%s' did not finish within %d s".formatted(program, timeout.toSeconds()), e);
        } catch (ExecutionException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        } finally {
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.toHandle().destroyForcibly();
            }
        }
    }

    private Path locate(String program) throws IOException {
        return Stream.of(searchPath.split(":", -1))
                .map(directory -> Path.of(directory, program))
                .filter(path -> path.isAbsolute() && Files.isExecutable(path))
                .findFirst()
                .orElseThrow(() -> new IOException("'%s' is not on the agent's PATH".formatted(program)));
    }

    private static Optional<AuthConfig> exchange(Process process, String program, String registry)
            throws IOException, InterruptedException {
        try (var in = process.getOutputStream()) {
            in.write(registry.getBytes(StandardCharsets.UTF_8));
        } catch (IOException closed) {
            // A helper may respond without reading its input.
        }
        byte[] output;
        try (var out = process.getInputStream()) {
            output = out.readNBytes(DockerConfigFile.BYTES_MAX + 1);
        }
        if (process.waitFor() != 0) {
            if (new String(output, StandardCharsets.UTF_8).contains("credentials not found")) {
                return Optional.empty();
            }
            throw new IOException("'%s' exited with code %d".formatted(program, process.exitValue()));
        }
        var response = DockerConfigFile.parseObject(output, "the output of '%s'".formatted(program));
        var user = response.path("Username").asText("");
        var secret = response.path("Secret").asText("");
        if (secret.isEmpty()) {
            return Optional.empty();
        }
        var credentials = new AuthConfig().withRegistryAddress(registry);
        return Optional.of(
                user.equals("<token>")
                        ? credentials.withIdentityToken(secret)
                        : credentials.withUsername(user).withPassword(secret));
    }
}
