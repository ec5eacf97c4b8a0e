package io.moorage.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** One {@code moor} verb in a process of its own, as an operator starts it. */
public final class MoorProcess {
    /** The launcher's build directory. Tests run in their module's directory. */
    static final Path LAUNCHER =
            Path.of("../../distribution/launcher/target").toAbsolutePath().normalize();

    private static final String MAIN_CLASS = "io.moorage.cli.Moor";
    private static final Path BUNDLED = Path.of("../../frameworks/marathon-like/target");

    private final List<String> command;
    private final Path log;
    private final Path home;
    private final String pluginPath;
    private Process process;

    public MoorProcess(Path home, String name, String... arguments) throws IOException {
        this(List.of(), home, name, arguments);
    }

    /** Bundles the plugin zips of a directory. */
    public MoorProcess(Path home, Path plugins, String name, String... arguments) throws IOException {
        this(home, plugins, name, command(List.of(), List.of(arguments)));
    }

    /** Runs through a command that runs the rest of its line elsewhere, as {@code ip netns exec} does. */
    public MoorProcess(List<String> inside, Path home, String name, String... arguments) throws IOException {
        this(home, BUNDLED, name, command(inside, List.of(arguments)));
    }

    /** Runs a complete command line. */
    public MoorProcess(Path home, Path plugins, String name, List<String> command) throws IOException {
        this(home, plugins.toAbsolutePath().toString(), name, command);
    }

    MoorProcess(Path home, String pluginPath, String name, List<String> command) throws IOException {
        this.home = home;
        this.pluginPath = pluginPath;
        this.command = command;
        log = home.resolve(name + ".log");
        process = launch();
    }

    /** Returns the command line of {@code moor}: from the test's class path if it is there, or else from the launcher's jar. */
    public static List<String> command(List<String> inside, List<String> arguments) {
        var command = new ArrayList<>(inside);
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djava.util.concurrent.ForkJoinPool.common.parallelism=4",
                "--enable-native-access=ALL-UNNAMED"));
        command.addAll(
                ClassLoader.getSystemResource(MAIN_CLASS.replace('.', '/') + ".class") != null
                        ? List.of("-cp", System.getProperty("java.class.path"), MAIN_CLASS)
                        : List.of("-Dmoorage.home=" + LAUNCHER, "-jar", LAUNCHER + "/moor.jar"));
        command.addAll(arguments);
        return command;
    }

    private Process launch() throws IOException {
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().put("HOME", home.toString());
        builder.environment().put("MOOR_PLUGINS", pluginPath);
        return builder.start();
    }

    public void killHard() {
        process.destroyForcibly().onExit().join();
    }

    /** The same command line again, after a death. */
    public void startAgain() throws IOException {
        process = launch();
    }

    /** Sends a signal, such as {@code STOP}. */
    public void signal(String name) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                .start()
                .waitFor();
    }

    public void stop() {
        process.destroy();
        if (!exitsWithin(20)) {
            killHard();
        }
    }

    /** Waits for its end, which it comes to by itself. */
    public int exitCode() {
        if (!exitsWithin(60)) {
            killHard();
            throw new AssertionError("It did not end within 60 s: " + command);
        }
        return process.exitValue();
    }

    private boolean exitsWithin(int seconds) {
        return process.onExit()
                .thenApply(exited -> true)
                .completeOnTimeout(false, seconds, TimeUnit.SECONDS)
                .join();
    }

    public long pid() {
        return process.pid();
    }

    public boolean alive() {
        return process.isAlive();
    }

    public String output() {
        try {
            return Files.exists(log) ? Files.readString(log) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
