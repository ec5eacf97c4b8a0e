package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.moorage.endtoend.Tutorial.WriteFile;
import io.moorage.testing.Installations;
import io.moorage.testing.JsonClient;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A plugin author's shell, with an empty home directory, its own Maven repository and no network. Port 5050 in commands
 * and expected output stands for a free port.
 */
final class AuthorShell implements AutoCloseable {
    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    static final Path LAUNCHER = ROOT.resolve("distribution/launcher/target");
    private static final long WAIT_SECONDS_MAX = 240;

    private final Path home;
    private final String address;
    private final String project;

    /** Commands run in the project directory, which is below the home directory, as soon as it exists. */
    AuthorShell(String project) throws IOException {
        this.project = project;
        assumeTrue(
                Files.isDirectory(LAUNCHER.resolve("maven")),
                "distribution/launcher is not packaged; './moor test' and 'mvn verify' do so.");
        home = Files.createTempDirectory("moor");
        address = "127.0.0.1:" + Ports.freeForUp();

        // What Maven would download comes from the repository of the build that runs this.
        Files.writeString(Files.createDirectories(home.resolve(".m2")).resolve("settings.xml"), """
                <settings>
                  <offline>true</offline>
                  <mirrors>
                    <mirror><id>built</id><mirrorOf>*</mirrorOf><url>%s</url></mirror>
                  </mirrors>
                </settings>
                """.formatted(
                        Path.of(System.getProperty("moorage.localRepository")).toUri()));
    }

    /** Makes {@code ~/moorage} look like an unpacked archive, without the time that packing one takes. */
    void linkBuild() throws IOException {
        Installations.link(home.resolve("moorage"));
    }

    Path home() {
        return home;
    }

    JsonClient api() {
        return new JsonClient("http://" + address);
    }

    /** Runs commands that must succeed, and returns their output. */
    String output(String commands) {
        var run = type(commands);
        assertThat(run.exitCode()).as("%s%n%s", commands, run.output()).isZero();
        return run.output();
    }

    /** Repeats a read-only command until its output has these texts in this order. */
    void await(String command, String... texts) {
        var step = new Tutorial.Type(command, List.of(texts));
        Outages.AWAIT.reporting(() -> type(command).output()).untilPresent(step.toString(), () -> typeAndSee(step));
    }

    @Override
    public void close() throws IOException {
        if (Files.exists(home.resolve(".moor/current"))) {
            type("~/moorage/moor down --purge --yes || true");
        }
        try (var paths = Files.walk(home)) {
            paths.sorted(Comparator.reverseOrder())
                    .forEach(path -> path.toFile().delete());
        }
    }

    void follow(Tutorial tutorial) throws IOException {
        for (var step : tutorial.steps()) {
            switch (step) {
                case WriteFile file -> {
                    var path = home.resolve(project).resolve(file.path());
                    Files.createDirectories(path.getParent());
                    Files.writeString(path, file.content());
                }
                case Tutorial.Type type
                when type.onlyAsks() -> await(type.commands(), type.seen().toArray(String[]::new));
                case Tutorial.Type type -> typeAndSee(type);
            }
        }
    }

    /** Whatever is not seen fails, so that nothing is left to return. */
    private Optional<Boolean> typeAndSee(Tutorial.Type step) {
        var run = type(step.commands());
        boolean fails = step.seen().contains("BUILD FAILURE");
        assertThat(run.exitCode() != 0)
                .as("%s%nfails, which the text %s:%n%s", step.commands(), fails ? "says" : "does not say", run.output())
                .isEqualTo(fails);
        var rest = run.output();
        for (var line : step.seen()) {
            var told = line.replace("127.0.0.1:5050", address);
            assertThat(rest)
                    .as("what %s prints: %s", step.commands(), run.output())
                    .contains(told);
            rest = rest.substring(rest.indexOf(told) + told.length());
        }
        return Optional.of(true);
    }

    private record Run(int exitCode, String output) {}

    private Run type(String commands) {
        try {
            return run(commands);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private Run run(String commands) throws IOException, InterruptedException {
        var folder = Files.isDirectory(home.resolve(project)) ? home.resolve(project) : home;
        var output = home.resolve("output");
        var builder = new ProcessBuilder("bash", "-euc", commands.replace("127.0.0.1:5050", address))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("MOOR") || name.startsWith("MAVEN"));
        builder.environment().putAll(environment());
        var process = builder.start();
        if (!process.waitFor(WAIT_SECONDS_MAX, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError(
                    "Not within %d s: %s%n%s".formatted(WAIT_SECONDS_MAX, commands, Files.readString(output)));
        }
        return new Run(process.exitValue(), Files.readString(output));
    }

    private Map<String, String> environment() {
        var maven = Path.of(System.getProperty("moorage.maven"), "bin");
        return Map.of(
                "HOME",
                home.toString(),
                "JAVA_HOME",
                System.getProperty("java.home"),
                "PATH",
                maven + ":" + System.getenv("PATH"),
                // Java takes the home folder from the system's list of users, not from HOME. Offline, Maven reads files
                // all the same.
                "MAVEN_OPTS",
                "-Duser.home=" + home + " -XX:TieredStopAtLevel=1 -Daether.offline.protocols=file",
                "MOOR_NO_CACHE",
                "1");
    }
}
