package io.moorage.vm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A Debian guest, controlled through the script {@code vm}. The directory holds its state and console log. */
record VirtualMachine(Path directory) {
    /** Replaces a guest that an earlier run left. */
    void start() throws IOException, InterruptedException {
        stop();
        control("start");
    }

    /** Runs a Bash command as root and returns its output. Fails unless it exits with 0. */
    String run(String command) throws IOException, InterruptedException {
        return control("run", command);
    }

    /** Copies the named entries of a host directory into a guest directory. */
    void copy(String from, String to, String... names) throws IOException, InterruptedException {
        control(Stream.concat(Stream.of("copy", to, "-C", from), Stream.of(names))
                .toArray(String[]::new));
    }

    void reboot() throws IOException, InterruptedException {
        control("reboot");
    }

    void cutPower() throws IOException, InterruptedException {
        control("cut-power");
    }

    /** Runs steps of a script in {@code guest}. */
    void check(String script, String... steps) throws IOException, InterruptedException {
        for (var step : steps) {
            assertThat(run("/opt/guest/" + script + " " + step)).endsWith("PASSED");
        }
    }

    /** Returns the output of the serial console, of all boots. */
    String console() throws IOException {
        return Files.readString(directory.resolve("console.log"), StandardCharsets.ISO_8859_1);
    }

    void stop() throws IOException, InterruptedException {
        control("stop");
    }

    private String control(String... arguments) throws IOException, InterruptedException {
        return runOnHost(Stream.concat(Stream.of("./vm", directory.toString()), Stream.of(arguments))
                .toArray(String[]::new));
    }

    static String runOnHost(String... command) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(process.waitFor())
                .as("Exit code of %s:%n%s", List.of(command), output)
                .isZero();
        return output;
    }
}
