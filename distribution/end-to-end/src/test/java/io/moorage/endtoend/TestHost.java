package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Installations;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A shell on one host: a network namespace, a home directory, and moor on the path. */
record TestHost(String name, String address, Path namespace, Path home, Map<String, String> environment) {
    static final String JAVA_OPTIONS = "-Xmx512m -XX:TieredStopAtLevel=1";

    /** The exit code of a script, and its standard output and error together. */
    record Result(int exitCode, String output) {}

    /** Creates {@code moorage} in the directory that holds the homes of some hosts, and lets the users of tasks enter it. */
    static void install(Path directory) throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Installations.linkWithCaches(directory.resolve("moorage"));
    }

    /** Returns a shell with the {@code moor} that {@link #install} has put in a directory, and a Docker socket of its own. */
    static TestHost of(String name, String address, Path namespace, Path home, Path installed) throws IOException {
        return new TestHost(
                name,
                address,
                namespace,
                Files.createDirectories(home),
                Map.of(
                        "PATH",
                        installed.resolve("moorage") + ":" + System.getenv("PATH"),
                        "MOOR_JAVA_HOME",
                        System.getProperty("java.home"),
                        "MOOR_JAVA_OPTS",
                        JAVA_OPTIONS,
                        "MOOR_NO_CACHE",
                        "1",
                        "DOCKER_HOST",
                        "unix://" + home.resolve("docker.sock")));
    }

    /** Returns a shell beside a cluster on loopback, in whose home {@link #install} has run. */
    static TestHost clientOf(LocalCluster cluster, String name) throws IOException {
        return of(
                        name,
                        "127.0.0.1",
                        Path.of("/proc/self/ns/net"),
                        cluster.home().resolve(name),
                        cluster.home())
                .with("DOCKER_HOST", System.getenv().getOrDefault("DOCKER_HOST", "unix:///var/run/docker.sock"))
                .with("MOOR_MASTER", cluster.address())
                .with("MOOR_WATCH", "0s");
    }

    TestHost with(String variable, String value) {
        var extended = new LinkedHashMap<>(environment);
        extended.put(variable, value);
        return new TestHost(name, address, namespace, home, extended);
    }

    /** Runs a script that must succeed, and returns its output. */
    String output(String script) {
        var result = run(script);
        assertThat(result.exitCode())
                .as("%s on %s:%n%s", script, name, result.output())
                .isZero();
        return result.output();
    }

    /** Repeats a read-only script until its output contains all the texts, and returns that output. */
    String await(String script, String... texts) {
        return Outages.AWAIT_LONG.until(
                "'%s' on %s prints %s".formatted(script, name, List.of(texts)),
                () -> run(script).output(),
                output -> List.of(texts).stream().allMatch(output::contains));
    }

    Result run(String script) {
        try {
            var output = Files.createTempFile(home, "output", "");
            var process = new ProcessBuilder(command(script))
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            process.getOutputStream().close();
            if (!process.waitFor(Outages.LONG_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
                throw new AssertionError("'%s' did not exit:%n%s".formatted(script, Files.readString(output)));
            }
            var result = new Result(process.exitValue(), Files.readString(output));
            Files.delete(output);
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /** Starts a server, whose output goes to {@code NAME.log} in the home directory. */
    MoorProcess start(String logName, String commandLine) throws IOException {
        return new MoorProcess(home, AuthorShell.LAUNCHER.resolve("plugins"), logName, command("exec " + commandLine));
    }

    /** Uses nsenter, because {@code ip netns exec} mounts a new /sys, which hides the cgroups. */
    List<String> command(String script) {
        var command = new ArrayList<>(List.of("nsenter", "--net=" + namespace, "env", "-i", "-C", home.toString()));
        command.add("HOME=" + home);
        environment.forEach((variable, value) -> command.add(variable + "=" + value));
        command.addAll(List.of("bash", "-euo", "pipefail", "-c", script));
        return command;
    }
}
