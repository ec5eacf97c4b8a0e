package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.tasks.ExecutorBenchmark;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench executor}. */
@Command(name = "executor", description = "Measure tasks per second through one custom executor on a real agent.")
final class ExecutorCommand extends BenchCommand.WithData {
    @Option(
            names = "--tasks",
            paramLabel = "N",
            defaultValue = "50000",
            description = "tasks per round (default: 50000)")
    private int tasks;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "5",
            description = "number of rounds after warm-up (default: 5)")
    private int rounds;

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        if (tasks < 1 || rounds < 1) {
            throw invalid("--tasks and --rounds must be at least 1.");
        }
        report.put("tasks", tasks);
        report.put("rounds", rounds);
        try (var cluster = BenchCluster.in(data, invocation(), tls(report))) {
            new ExecutorBenchmark(cluster, report).measure(tasks, rounds);
        }
    }
}
