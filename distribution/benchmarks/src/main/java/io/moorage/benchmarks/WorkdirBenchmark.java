package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Times {@code moor batch run}, from the launcher's start to the first line of output, with and without a directory. */
@Command(
        name = "workdir",
        description = "Measure the time to the first output when a 100 MB directory is run again after one edit.")
final class WorkdirBenchmark extends BenchCommand.WithData {
    private static final int SMALL_FILES = 3_000;
    private static final int SMALL_BYTES = 10_000;
    private static final int LARGE_FILES = 5;
    private static final int LARGE_BYTES = 14_000_000;

    @Option(names = "--count", paramLabel = "N", description = "number of runs of each command (default: 10)")
    private int count = 10;

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        if (count < 1) {
            throw invalid("--count must be at least 1.");
        }
        report.put("targetMillis", 2_000);
        try (var cluster = BenchCluster.in(data, invocation(), tls(report))) {
            var project = createProject(cluster.folder().resolve("project"));
            cluster.startWithResources("cpus:2;mem:1024");
            run(cluster, "--", "echo", "ready");
            report.single("firstUploadMillis", "first run with --workdir", runEdited(cluster, project) / 1e6, "ms");
            var edited = new Figures();
            var plain = new Figures();
            for (int round = 1; round <= count; round++) {
                edited.add(runEdited(cluster, project));
                plain.add(run(cluster, "--", "echo", "ready"));
                report.progress("rounds", round, count);
            }
            report.latency("edited", "first line, one changed file", edited);
            report.latency("plain", "first line, without --workdir", plain);
        }
    }

    private static Path createProject(Path project) throws IOException {
        var random = new Random(1);
        for (int i = 0; i < SMALL_FILES + LARGE_FILES; i++) {
            var content = new byte[i < SMALL_FILES ? SMALL_BYTES : LARGE_BYTES];
            random.nextBytes(content);
            Files.write(Files.createDirectories(project.resolve("d" + i / 30)).resolve("f" + i), content);
        }
        return project;
    }

    private static long runEdited(BenchCluster cluster, Path project) throws IOException, InterruptedException {
        Files.writeString(project.resolve("d50/main.sh"), "echo ready # " + UUID.randomUUID());
        return run(cluster, "--workdir", project.toString(), "--", "sh", "d50/main.sh");
    }

    /** Returns the nanoseconds until the first line. */
    private static long run(BenchCluster cluster, String... arguments) throws IOException, InterruptedException {
        var log = cluster.folder().resolve("client.log");
        var builder = cluster.launcher("batch", "run").redirectError(log.toFile());
        builder.command().addAll(List.of(arguments));
        long start = System.nanoTime();
        var client = builder.start();
        try (var output = client.inputReader(StandardCharsets.UTF_8)) {
            var line = output.readLine();
            long nanos = System.nanoTime() - start;
            if (client.waitFor() != 0 || !"ready".equals(line)) {
                throw new IOException("'moor batch run' failed: " + Files.readString(log));
            }
            return nanos;
        }
    }
}
