package io.moorage.benchmarks.peer;

import io.moorage.cli.client.FailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Runs programs in a directory that is also their home, so that they neither read nor change the user's settings. */
public record Programs(Path home, Map<String, String> environment) {

    /** Starts a program whose output and errors go to {@code log}. */
    Process start(Path log, String... command) throws IOException {
        var builder = new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> name.matches("NOMAD_.*|KUBE.*|ETCD_.*|MOOR_MASTER|MOOR_TOKEN"));
        builder.environment().putAll(environment);
        builder.environment().put("HOME", home.toString());
        return builder.start();
    }

    /** Runs a program to a successful end, and returns its output. */
    public String run(String... command) throws IOException, InterruptedException {
        var log = home.resolve("command.log");
        int code = start(log, command).waitFor();
        if (code != 0) {
            throw FailedException.refused(
                    "'%s' exited with code %d.".formatted(String.join(" ", command), code),
                    Files.readString(log).strip(),
                    "Fix the error above and rerun the benchmark.");
        }
        return Files.readString(log);
    }
}
