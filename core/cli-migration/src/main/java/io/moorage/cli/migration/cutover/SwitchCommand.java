package io.moorage.cli.migration.cutover;

import io.moorage.cli.text.ControlCharacters;
import io.moorage.cli.text.Words;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The operator's shell command that moves traffic. It gets its facts in variables, so no shell parses them. */
public record SwitchCommand(String command, Move move) {
    private static final String ENDPOINTS = "MOOR_IMPORT_ENDPOINTS";
    private static final int OUTPUT_BYTES_MAX = 64 * 1024;

    /** @param endpoints for each instance that is to get the traffic, {@code HOST:PORT} by port index */
    void run(String id, List<List<String>> endpoints) throws InterruptedException {
        var builder = new ProcessBuilder("/bin/sh", "-c", command).redirectErrorStream(true);
        var variables = builder.environment();
        variables.putAll(move.verb().invocation().environment());
        variables.put("MOOR_IMPORT_ID", id);
        variables.put("MOOR_IMPORT_DIRECTION", move.direction().name());
        variables.put(ENDPOINTS, column(endpoints, 0));
        for (int port = 0; !column(endpoints, port).isEmpty(); port++) {
            variables.put(ENDPOINTS + "_" + port, column(endpoints, port));
        }
        move.say("Switching the traffic of '%s'.".formatted(id));
        var problem = execute(builder);
        if (problem.isPresent()) {
            throw move.failure(
                    id,
                    "The switch command %s.".formatted(problem.get()),
                    "Nothing further was stopped. Check where the traffic goes, fix the command, and repeat.");
        }
    }

    private static String column(List<List<String>> endpoints, int port) {
        return endpoints.stream()
                .filter(instance -> port < instance.size())
                .map(instance -> instance.get(port))
                .collect(Collectors.joining(" "));
    }

    /** The output goes to a file, because a pipe would stay open if the command starts a daemon. */
    private Optional<String> execute(ProcessBuilder builder) throws InterruptedException {
        try {
            var output = Files.createTempFile("moor-switch", ".log");
            try (var in = Files.newInputStream(output)) {
                var problem = await(builder.redirectOutput(output.toFile()).start());
                var text = new String(in.readNBytes(OUTPUT_BYTES_MAX), StandardCharsets.UTF_8);
                move.verb().invocation().err().print(ControlCharacters.escape(text));
                return problem;
            } finally {
                Files.delete(output);
            }
        } catch (IOException failed) {
            return Optional.of("could not be run: " + failed);
        }
    }

    private Optional<String> await(Process process) throws IOException, InterruptedException {
        try {
            process.getOutputStream().close();
            if (!process.waitFor(move.timeout().toMillis(), TimeUnit.MILLISECONDS)) {
                return Optional.of("was killed after " + Words.duration(move.timeout()));
            }
            return Optional.of(process.exitValue()).filter(code -> code != 0).map("exited with code %d"::formatted);
        } finally {
            if (process.isAlive()) {
                var children = process.descendants().toList();
                process.destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }
}
