package io.moorage.agent.daemon.volumes.guard;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A small JVM in its own session that reads lines from the agent. It needs no disk space, and the end of its input shows
 * that the agent has exited.
 */
final class GuardProcess {
    private static final String READY = "ready";
    private static final int START_SECONDS_MAX = 30;

    private final Process process;

    /** Starts the class, and waits until it has called {@link #listen}. */
    GuardProcess(Class<?> main, String... arguments) throws IOException {
        var command = new ArrayList<>(List.of(
                "setsid",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms4m",
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-cp",
                Path.of(URI.create(main.getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toString()))
                        .toString(),
                main.getName()));
        command.addAll(List.of(arguments));
        var builder =
                new ProcessBuilder(command).directory(new File("/")).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        process = builder.start();
        var output = process.inputReader(StandardCharsets.UTF_8);
        boolean ready = CompletableFuture.supplyAsync(
                        () -> output.lines().anyMatch(READY::equals),
                        Thread.ofPlatform().daemon()::start)
                .exceptionally(failure -> false)
                .completeOnTimeout(false, START_SECONDS_MAX, TimeUnit.SECONDS)
                .join();
        if (!ready) {
            kill();
            throw new IOException("the agent cannot start its watchdog process");
        }
    }

    /** Passes the agent's lines to the consumer, in a thread that ends when the agent has exited. */
    static Thread listen(Consumer<String> lines) {
        System.out.println(READY);
        return Thread.ofPlatform()
                .daemon()
                .start(() -> new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                        .lines()
                        .forEach(lines));
    }

    void send(String line) throws IOException {
        process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Lets the process continue as if the agent had exited. */
    void detach() {
        try {
            process.getOutputStream().close();
        } catch (IOException exited) {
            kill();
        }
    }

    void kill() {
        process.destroyForcibly();
    }
}
