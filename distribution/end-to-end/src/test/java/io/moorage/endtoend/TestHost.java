package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A shell on one host of a {@link MultiHostCluster}: a network namespace, a home directory, and moor on the path. */
record TestHost(String name, String address, Path namespace, Path home, Map<String, String> environment) {
    /** The exit code of a script, and its standard output and error together. */
    record Result(int exitCode, String output) {}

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
