package io.moorage.sparktests;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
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

/** A process that a test started, with its output in a file under {@code target/logs}. */
final class Child implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Process process;
    private final Path log;

    Child(String name, Path directory, Map<String, String> environment, List<String> command) throws IOException {
        log = Files.createTempFile(Files.createDirectories(Path.of("target/logs")), name + "-", ".log");
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        process = builder.start();
    }

    static void run(Path directory, String... command) throws Exception {
        try (var child =
                new Child(Path.of(command[0]).getFileName().toString(), directory, Map.of(), List.of(command))) {
            child.expectExit(0);
        }
    }

    /** Waits for a condition, and fails early if this process exits. */
    void await(String description, Callable<Boolean> condition) throws Exception {
        Await.atMost(TIMEOUT).reporting(() -> "See " + log).until(description, () -> {
            boolean alive = process.isAlive();
            boolean met = condition.call();
            if (!met && !alive) {
                throw new AssertionError("Expected %s. Output:%n%s".formatted(description, output()));
            }
            return met;
        });
    }

    String output() throws IOException {
        return Files.readString(log, ISO_8859_1);
    }

    void expectExit(int exitCode) throws Exception {
        assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .as("%s", output())
                .isTrue();
        assertThat(process.exitValue()).as("%s", output()).isEqualTo(exitCode);
    }

    /** Waits for the exit code, and returns the output. */
    String finish(int exitCode) throws Exception {
        expectExit(exitCode);
        return output();
    }

    /** Kills only this process. To the master, an agent whose tasks continue looks like a host that is cut off. */
    void killAlone() {
        process.destroyForcibly().onExit().join();
    }

    void killDescendant(String mainClass) {
        killTree(process.descendants()
                .filter(child -> child.info().commandLine().orElse("").contains(mainClass))
                .findFirst()
                .orElseThrow());
    }

    /** Kills the process and its descendants, as the loss of their host would. */
    @Override
    public void close() {
        killTree(process.toHandle());
        process.onExit().join();
    }

    private static void killTree(ProcessHandle root) {
        var children = root.children().toList();
        root.destroyForcibly();
        children.forEach(Child::killTree);
    }
}
