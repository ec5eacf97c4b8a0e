package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Moor;
import io.moorage.cli.client.Invocation;
import io.moorage.testing.Await;
import io.moorage.testing.LocalCluster;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs client commands in the test's JVM. Words are separated by spaces, and {@code ~/} stands for the home. */
record InProcessMoor(Path home, Map<String, String> environment) {
    private static final int NO_MASTER_READY = 3;

    /** @param text standard output, followed by standard error if the command failed */
    record Output(int exitCode, String text) {}

    /** Its {@code run} does not watch a service after the start. */
    static InProcessMoor at(LocalCluster cluster) {
        return new InProcessMoor(cluster.home(), Map.of("MOOR_MASTER", cluster.address(), "MOOR_WATCH", "0s"));
    }

    /** Returns the output of a command that must succeed. */
    String output(String command) {
        return succeeded(command, run(command));
    }

    /** Like {@link #output}, but waits for a master that is starting or being elected. Any other failure is final. */
    String outputOnceReady(String command) {
        return succeeded(
                command,
                Await.atMost(Outages.LONG_TIMEOUT)
                        .until(command, () -> run(command), output -> output.exitCode() != NO_MASTER_READY));
    }

    /** Like {@link #output}, followed by standard error. */
    String outputAndWarnings(String command) {
        return succeeded(command, run(command, true));
    }

    Output run(String command) {
        return run(command, false);
    }

    private Output run(String command, boolean withWarnings) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int code = run(words(command), out, err);
        return new Output(
                code,
                out.toString(StandardCharsets.UTF_8)
                        + (code == 0 && !withWarnings ? "" : err.toString(StandardCharsets.UTF_8)));
    }

    /** Like {@link #outputAndWarnings}, for arguments that may have spaces. */
    String succeed(String... arguments) {
        var both = new ByteArrayOutputStream();
        int code = run(List.of(arguments), both, both);
        return succeeded(String.join(" ", arguments), new Output(code, both.toString(StandardCharsets.UTF_8)));
    }

    /** Writes to the streams while the command runs, and returns its exit code. */
    int run(List<String> arguments, OutputStream out, OutputStream err) {
        return Moor.run(
                new Invocation(
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        Map.copyOf(environment),
                        home,
                        InstantSource.system(),
                        List.of()),
                arguments.toArray(String[]::new));
    }

    List<String> words(String line) {
        return Stream.of(line.split(" ", -1))
                .map(word -> word.replace("~/", home + "/"))
                .toList();
    }

    private static String succeeded(String command, Output output) {
        assertThat(output.exitCode()).as("moor %s: %s", command, output.text()).isZero();
        return output.text();
    }
}
