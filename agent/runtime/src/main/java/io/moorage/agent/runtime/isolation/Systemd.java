package io.moorage.agent.runtime.isolation;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs systemd's command-line clients. */
@FunctionalInterface
interface Systemd {
    /** Returns the command's output, which must fit into a pipe. Throws if the command fails. */
    String run(List<String> command) throws IOException;

    /** Returns empty unless systemd is the init system; see sd_booted(3). */
    static Optional<Systemd> ofThisHost() {
        return Files.isDirectory(Path.of("/run/systemd/system")) ? Optional.of(Systemd::execute) : Optional.empty();
    }

    private static String execute(List<String> command) throws IOException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            if (!process.waitFor(1, TimeUnit.MINUTES)) {
                throw new IOException(command.getFirst() + " timed out");
            }
            var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.exitValue() != 0) {
                throw new IOException(command.getFirst() + " failed: " + output);
            }
            return output;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(command.getFirst() + " was interrupted");
        } finally {
            process.destroyForcibly();
        }
    }
}
