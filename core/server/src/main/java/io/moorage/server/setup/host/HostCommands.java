package io.moorage.server.setup.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the host's own tools. */
public final class HostCommands {
    /** A shell from {@code su} may lack these. */
    private static final String SYSTEM_PATH = ":/usr/sbin:/sbin";

    private HostCommands() {}

    public static Optional<Path> find(String program, Map<String, String> environment) {
        return Stream.of((environment.getOrDefault("PATH", "/usr/bin:/bin") + SYSTEM_PATH).split(":", -1))
                .map(directory -> Path.of(directory, program))
                .filter(Path::isAbsolute)
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Returns the output, or throws it if the exit code is not 0. */
    public static String run(String... command) throws IOException, InterruptedException {
        var words = new ArrayList<>(List.of(command));
        find(command[0], System.getenv()).ifPresent(path -> words.set(0, path.toString()));
        var process = new ProcessBuilder(words).redirectErrorStream(true).start();
        process.getOutputStream().close();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (process.waitFor() != 0) {
            throw new IOException("'%s' failed: %s".formatted(String.join(" ", command), output));
        }
        return output;
    }

    /** Returns a line that a shell splits into these words. */
    public static String shellLine(List<String> words) {
        return words.stream()
                .map(word -> word.matches("[\\w./:=,+-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }
}
