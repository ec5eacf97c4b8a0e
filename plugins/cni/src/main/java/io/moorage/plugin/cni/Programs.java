package io.moorage.plugin.cni;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs CNI plugins, ip(8) and iptables(8).
 *
 * @param directories where CNI plugins are installed
 */
record Programs(List<String> directories) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int TIMEOUT_SECONDS = 25;
    private static final int OUTPUT_BYTES_MAX = 1 << 20;

    Path find(JsonNode config) throws IOException {
        var type = config.path("type").asText();
        return directories.stream()
                .map(directory -> Path.of(directory, type))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IOException(
                        "CNI plugin '%s' is not in %s. Install containernetworking-plugins or set plugin-dirs."
                                .formatted(type, directories)));
    }

    JsonNode plugin(JsonNode config, Map<String, String> variables) throws IOException {
        var builder = new ProcessBuilder(find(config).toString());
        builder.environment().putAll(variables);
        builder.environment().put("CNI_PATH", String.join(":", directories));
        return JSON.readTree(run(builder, config.toString()));
    }

    static void ip(String... arguments) throws IOException {
        run(Stream.concat(Stream.of("ip"), Stream.of(arguments)).toList());
    }

    static void run(List<String> command) throws IOException {
        run(new ProcessBuilder(command), "");
    }

    /** Uses files, because a thread that is blocked on a pipe ignores timeouts and interrupts. */
    private static String run(ProcessBuilder builder, String input) throws IOException {
        var scratch = Files.createTempDirectory("moorage-cni");
        var in = scratch.resolve("in");
        var out = scratch.resolve("out");
        var err = scratch.resolve("err");
        try {
            builder.redirectInput(Files.writeString(in, input).toFile())
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile());
            var name = String.join(" ", builder.command());
            int code = await(builder.start(), name);
            if (code != 0) {
                throw new IOException("'%s' exited with %d: %s"
                        .formatted(
                                name,
                                code,
                                (read(out) + " " + read(err))
                                        .replaceAll("\\s+", " ")
                                        .strip()));
            }
            return read(out);
        } finally {
            for (var path : List.of(in, out, err, scratch)) {
                Files.deleteIfExists(path);
            }
        }
    }

    private static int await(Process process, String name) throws IOException {
        try {
            if (process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                return process.exitValue();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        throw new IOException("'%s' timed out.".formatted(name));
    }

    private static String read(Path file) throws IOException {
        try (var stream = Files.newInputStream(file)) {
            return new String(stream.readNBytes(OUTPUT_BYTES_MAX), StandardCharsets.UTF_8);
        }
    }
}
