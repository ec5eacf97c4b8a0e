package io.moorage.benchmarks.tasks;

import io.moorage.cli.client.FailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The {@code docker} command, on the engine that {@code DOCKER_HOST} names or the usual one, or {@code podman} in its place. */
final class DockerCommand {
    static final String IMAGE = "moorage-bench/busybox:1";

    private static final String DOCKERFILE = """
            FROM scratch
            COPY busybox /bin/busybox
            """;

    /** The options with which Podman works on every host. Both sides of the comparison use them. */
    static final List<String> PODMAN_OPTIONS = List.of("--cgroup-manager=cgroupfs", "--runtime=runc");

    private final boolean podman;

    DockerCommand(boolean podman) {
        this.podman = podman;
    }

    String name() {
        return podman ? "podman" : "docker";
    }

    /** Makes the image from this host's busybox: no registry is asked. */
    void makeImage(Path folder) throws IOException, InterruptedException {
        Path busybox = Stream.of("/bin/busybox", "/usr/bin/busybox")
                .map(Path::of)
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> FailedException.refused(
                        "Cannot build the benchmark image.",
                        "The image needs a static busybox, which is not installed on this host.",
                        "On Debian or Ubuntu, as root: apt-get install busybox-static"));
        Path context = Files.createDirectories(folder.resolve("image"));
        Files.copy(
                busybox,
                context.resolve("busybox"),
                StandardCopyOption.COPY_ATTRIBUTES,
                StandardCopyOption.REPLACE_EXISTING);
        Files.writeString(context.resolve("Dockerfile"), DOCKERFILE);
        run("build", "-q", "-t", IMAGE, context.toString());
    }

    String version() throws InterruptedException {
        return run("version", "--format", podman ? "{{.Client.Version}}" : "{{.Server.Version}}");
    }

    /** Returns the container's id once it runs. */
    String start(int memMib, List<String> command) throws InterruptedException {
        var arguments =
                new ArrayList<>(List.of("run", "-d", "--network=host", "--memory=%dm".formatted(memMib), IMAGE));
        if (podman) {
            // Its defaults can exceed the host's hard limits.
            arguments.addAll(1, List.of("--ulimit=nofile=1024:1024", "--ulimit=nproc=4096:4096", "--stop-timeout=0"));
        }
        arguments.addAll(command);
        return run(arguments.toArray(String[]::new));
    }

    void remove(String id) throws InterruptedException {
        run("rm", "-f", id);
    }

    private String run(String... arguments) throws InterruptedException {
        var command = new ArrayList<>(List.of(name()));
        command.addAll(podman ? PODMAN_OPTIONS : List.of());
        command.addAll(List.of(arguments));
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.waitFor() != 0) {
                throw FailedException.refused(
                        "'%s %s' failed.".formatted(name(), arguments[0]),
                        "See its output above.",
                        "Fix the error above and rerun the benchmark.");
            }
            return printed;
        } catch (IOException absent) {
            throw FailedException.refused(
                    "Command '%s' not found.".formatted(name()),
                    absent.toString(),
                    podman
                            ? "On Debian or Ubuntu: apt-get install podman runc."
                            : "On Debian or Ubuntu: apt-get install docker.io; or use --runtime process.");
        }
    }
}
