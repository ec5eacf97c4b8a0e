package io.moorage.endtoend;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** One {@code moor} verb in a process of its own, as an operator starts it. */
final class MoorProcess {
    private static final Path BUNDLED = Path.of("../../frameworks/marathon-like/target");

    private final List<String> command;
    private final Path log;
    private final Path home;
    private final Path plugins;
    private Process process;

    MoorProcess(Path home, String name, String... arguments) throws IOException {
        this(List.of(), home, BUNDLED, name, arguments);
    }

    /** @param plugins a folder with the zips that it brings along */
    MoorProcess(Path home, Path plugins, String name, String... arguments) throws IOException {
        this(List.of(), home, plugins, name, arguments);
    }

    /** @param inside a command that runs the rest of its line elsewhere, as {@code ip netns exec} does */
    MoorProcess(List<String> inside, Path home, String name, String... arguments) throws IOException {
        this(inside, home, BUNDLED, name, arguments);
    }

    private MoorProcess(List<String> inside, Path home, Path plugins, String name, String... arguments)
            throws IOException {
        this(home, plugins, name, fromClassPath(inside, arguments));
    }

    /** Runs a complete command line. */
    MoorProcess(Path home, Path plugins, String name, List<String> command) throws IOException {
        this.home = home;
        this.plugins = plugins;
        this.command = command;
        log = home.resolve(name + ".log");
        process = launch();
    }

    private static List<String> fromClassPath(List<String> inside, String... arguments) {
        var command = new ArrayList<>(inside);
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                "io.moorage.cli.Moor"));
        command.addAll(List.of(arguments));
        return command;
    }

    private Process launch() throws IOException {
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().put("HOME", home.toString());
        builder.environment().put("MOOR_PLUGINS", plugins.toAbsolutePath().toString());
        return builder.start();
    }

    void killHard() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** The same command line again, after a death. */
    void startAgain() throws IOException {
        process = launch();
    }

    /** @param name of one that stops it or lets it go on, such as {@code STOP} */
    void signal(String name) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                .start()
                .waitFor();
    }

    void stop() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(20, TimeUnit.SECONDS)) {
            killHard();
        }
    }

    /** Waits for its end, which it comes to by itself. */
    int exitCode() throws InterruptedException {
        if (!process.waitFor(60, TimeUnit.SECONDS)) {
            killHard();
            throw new AssertionError("It did not end within 60 s: " + command);
        }
        return process.exitValue();
    }

    long pid() {
        return process.pid();
    }

    boolean alive() {
        return process.isAlive();
    }

    String output() {
        try {
            return Files.exists(log) ? Files.readString(log) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
