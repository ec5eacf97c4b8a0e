package io.moorage.benchmarks.frameworks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.FailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Times releases of applications, from the start of the real launcher. */
public record ReleaseBenchmark(BenchCluster cluster, Report report, int count) {
    private static final int POLLS_MAX = 6_000;

    /** Measures the time until the proxy serves an edit, with the default warm-up and without any. */
    public void changedLine() throws IOException, InterruptedException {
        try (var page = new RoutedPage(cluster)) {
            serve("", "first", page);
            report.latency("changed", "One changed line until it serves", edits("", page));
            report.latency("changedWithoutWarmup", "The same with 'warmup: 0s'", edits("warmup: 0s", page));
        }
    }

    private Figures edits(String update, RoutedPage page) throws IOException, InterruptedException {
        var figures = new Figures();
        for (int round = 1; round <= count; round++) {
            figures.add(serve(update, "text " + update.length() + "." + round, page));
            report.progress("edits", round, count);
        }
        return figures;
    }

    private long serve(String update, String text, RoutedPage page) throws IOException, InterruptedException {
        var directory = RoutedPage.write(cluster.folder().resolve("small"), "update: {" + update + "}", text);
        long from = System.nanoTime();
        var run = launch("run", directory.toString(), "--source", "small");
        for (int polls = 0; !page.serves("page.test", text); polls++) {
            if (polls == POLLS_MAX) {
                run.destroy();
                throw failure("The proxy did not serve the edit.");
            }
            Thread.sleep(10);
        }
        long nanos = System.nanoTime() - from;
        await(run);
        return nanos;
    }

    /** Measures a directory with a file for each definition. Half are services without instances, and half are schedules. */
    public void largeDirectory(int definitions) throws IOException, InterruptedException {
        var directory = Files.createDirectories(cluster.folder().resolve("large"));
        for (int i = 0; i < definitions; i++) {
            var fields = i % 2 == 0 ? "kind: service\ninstances: 0" : "kind: job\nschedule: 0 3 29 2 *";
            Files.writeString(
                    directory.resolve(i + ".yaml"),
                    "moorage: 1\nid: part-%d\n%s\ncommand: sleep 9000\nenv: {NUMBER: '%d'}\n".formatted(i, fields, i));
        }
        report.single("firstSeconds", "The large directory's first release", timeRun(directory) / 1e9, "s");
        var figures = new Figures();
        for (int round = 1; round <= count; round++) {
            figures.add(timeRun(directory));
        }
        report.latency("unchanged", "The unchanged large directory", figures);
    }

    private long timeRun(Path directory) throws IOException, InterruptedException {
        long from = System.nanoTime();
        await(launch("run", directory.toString(), "--source", "large"));
        return System.nanoTime() - from;
    }

    private Process launch(String... arguments) throws IOException {
        return cluster.launcher(arguments)
                .redirectErrorStream(true)
                .redirectOutput(cluster.folder().resolve("run.log").toFile())
                .start();
    }

    private void await(Process run) throws IOException, InterruptedException {
        if (run.waitFor() != 0) {
            throw failure("'moor run' failed.");
        }
    }

    private FailedException failure(String what) throws IOException {
        return FailedException.refused(
                what, Files.readString(cluster.folder().resolve("run.log")), "Use --data DIR to keep the logs.");
    }
}
