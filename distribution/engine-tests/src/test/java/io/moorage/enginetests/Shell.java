package io.moorage.enginetests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs shell commands from the repository's root, with {@code moor} on the path. Output goes to {@code target/logs}. */
record Shell(Path home, List<String> prefix) {
    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    static final Path CACHE = Path.of(System.getenv().getOrDefault("ENGINE_CACHE", ROOT + "/.build/engines"));
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** A command that has been started. */
    record Job(String command, Process process, Path log) {
        /** Waits for the exit code, and returns the output. */
        String expect(int exitCode) throws Exception {
            boolean exited = process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            var output = new String(Files.readAllBytes(log), UTF_8);
            assertThat(exited ? process.exitValue() : -1)
                    .as("%s%n%s", command, output)
                    .isEqualTo(exitCode);
            return output;
        }

        /** Waits for a condition, and fails early if this command exits. */
        void await(String description, Callable<Boolean> condition) throws Exception {
            Await.atMost(TIMEOUT).reporting(() -> "See " + log).until(description, () -> {
                boolean alive = process.isAlive();
                boolean met = condition.call();
                assertThat(met || alive)
                        .as("Exited before %s. See %s.", description, log)
                        .isTrue();
                return met;
            });
        }
    }

    static Shell create(Path home) throws IOException {
        var moor = Files.writeString(home.resolve("moor"), """
                #!/bin/sh
                exec '%s/bin/java' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar '%s/distribution/launcher/target/moor.jar' "$@"
                """.formatted(System.getProperty("java.home"), ROOT));
        assertThat(moor.toFile().setExecutable(true)).isTrue();
        return new Shell(home, List.of());
    }

    String run(String command) throws Exception {
        var job = start(command);
        var output = job.expect(0);
        Files.delete(job.log());
        return output;
    }

    Job start(String command) throws IOException {
        return start(command, Map.of());
    }

    Job start(String command, Map<String, String> variables) throws IOException {
        var log = Files.createTempFile(
                Files.createDirectories(Path.of("target/logs")),
                "%.40s-".formatted(command.replaceAll("\\W+", "-")),
                ".log");
        var builder = new ProcessBuilder(
                Stream.concat(prefix.stream(), Stream.of("sh", "-ec", command)).toList());
        builder.environment().keySet().removeIf(name -> name.startsWith("MOOR_"));
        builder.environment()
                .putAll(Map.of(
                        "HOME",
                        home.toString(),
                        "PATH",
                        home + ":" + System.getenv("PATH"),
                        "ENGINE_CACHE",
                        CACHE.toString(),
                        "MOOR_NO_CACHE",
                        "1"));
        builder.environment().put("MOOR_PLUGINS", ROOT + "/distribution/launcher/target/plugins");
        builder.environment().putAll(variables);
        return new Job(
                command,
                builder.directory(ROOT.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start(),
                log);
    }
}
