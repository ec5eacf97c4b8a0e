package io.moorage.benchmarks.tasks;

import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.FailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;

/** Runs empty tasks in HyperQueue and with xargs. Both methods return nanoseconds. */
public record TaskPeers(Path installation, Path directory) {
    private static final String HYPERQUEUE_VERSION = "0.27.0";

    /** HyperQueue listens on every interface and connects to the host name, so it gets its own of both. */
    private static final String ISOLATED = "ip link set lo up && hostname localhost && exec python3 \"$@\"";

    /** Installs HyperQueue from PyPI on first use. */
    public static TaskPeers install(Path peers, Path directory, Report report)
            throws IOException, InterruptedException {
        var installed = new TaskPeers(peers.resolve("hyperqueue-" + HYPERQUEUE_VERSION), directory);
        if (!Files.isDirectory(installed.installation.resolve("hyperqueue"))) {
            report.say("installing HyperQueue in '%s'".formatted(installed.installation));
            installed.run(
                    "python3",
                    "-m",
                    "pip",
                    "install",
                    "--target=" + installed.installation,
                    "hyperqueue==" + HYPERQUEUE_VERSION);
        }
        try (var script = Objects.requireNonNull(TaskPeers.class.getResourceAsStream("hyperqueue_peer.py"))) {
            Files.copy(script, installed.script(), StandardCopyOption.REPLACE_EXISTING);
        }
        return installed;
    }

    public long hyperQueue(int tasks, int slots) throws IOException, InterruptedException {
        var output = run(
                "unshare",
                "--map-root-user",
                "--net",
                "--uts",
                "sh",
                "-c",
                ISOLATED,
                "sh",
                script().toString(),
                Integer.toString(tasks),
                Integer.toString(slots));
        return Long.parseLong(output.lines().toList().getLast());
    }

    public long xargs(int tasks) throws IOException, InterruptedException {
        long start = System.nanoTime();
        run("sh", "-c", "seq %d | xargs -P4 -n1 sh -c true".formatted(tasks));
        return System.nanoTime() - start;
    }

    private Path script() {
        return installation.resolve("peer.py");
    }

    private String run(String... command) throws IOException, InterruptedException {
        var work = Files.createTempDirectory(directory, "peer-");
        var errors = work.resolve("stderr");
        var process = new ProcessBuilder(command)
                .directory(work.toFile())
                .redirectError(errors.toFile())
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw FailedException.refused(
                    "Cannot run '%s'.".formatted(command[0]),
                    Files.readString(errors).strip(),
                    "Install python3-pip and iproute2 and allow user namespaces, or use --no-peers.");
        }
        return output;
    }
}
