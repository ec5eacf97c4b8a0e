package io.moorage.cli.workdir;

import io.moorage.api.bundle.BundleManifest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Runs the {@code docker} command of this machine, which knows the user's contexts and credentials. Blocks. */
record LocalDocker(Map<String, String> environment) {
    private static final int OUTPUT_BYTES_MAX = 2_000;

    /** Returns the ID of an image. Saving by name would export every tag of a repository. */
    String imageId(String name) throws IOException, InterruptedException {
        var process = start(
                command("image", "inspect", "--format", "{{.Id}}", "--", name).redirectErrorStream(true));
        var output = await(process, process.getInputStream());
        // Podman omits the prefix, and its 'docker' prints a notice first.
        return output.lines()
                .filter(line -> BundleManifest.isId(line) || BundleManifest.isDigest(line))
                .findFirst()
                .orElseThrow(() -> new IOException("Docker reports no ID for it"));
    }

    void save(String imageId, Path archive) throws IOException, InterruptedException {
        archive.toFile().deleteOnExit();
        var process = start(command("image", "save", imageId).redirectOutput(archive.toFile()));
        await(process, process.getErrorStream());
    }

    private ProcessBuilder command(String... arguments) {
        var builder = new ProcessBuilder(
                Stream.concat(Stream.of("docker"), Stream.of(arguments)).toList());
        environment.forEach((name, value) -> {
            if (name.startsWith("DOCKER_")) {
                builder.environment().put(name, value);
            }
        });
        return builder;
    }

    private static Process start(ProcessBuilder builder) throws IOException {
        try {
            return builder.start();
        } catch (IOException e) {
            throw new IOException("this machine has no 'docker' command. Without Docker, use 'build'", e);
        }
    }

    private static String await(Process process, InputStream messages) throws IOException, InterruptedException {
        try (messages) {
            var text = new String(messages.readNBytes(OUTPUT_BYTES_MAX), StandardCharsets.UTF_8).strip();
            messages.transferTo(OutputStream.nullOutputStream());
            if (process.waitFor() != 0) {
                throw new IOException(
                        "Docker reports: " + text.replaceAll("\\s+", " ").replaceFirst("\\.$", ""));
            }
            return text;
        } finally {
            process.destroy();
        }
    }
}
