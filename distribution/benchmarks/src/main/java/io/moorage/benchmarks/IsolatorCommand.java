package io.moorage.benchmarks;

import io.moorage.agent.runtime.extension.ExtensionException;
import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.tasks.IsolatorBenchmark;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench isolator}. */
@Command(name = "isolator", description = "Measure the agent CPU time per task with and without a no-op isolator.")
final class IsolatorCommand extends BenchCommand.WithData {
    @Option(names = "--rounds", paramLabel = "N", defaultValue = "15", description = "number of rounds (default: 15)")
    private int rounds;

    @Option(
            names = "--tasks",
            paramLabel = "N",
            defaultValue = "500",
            description = "tasks per round and variant (default: 500)")
    private int tasks;

    @Override
    void measure(Report report) throws IOException, InterruptedException, ExtensionException {
        if (Math.min(rounds, tasks) < 1) {
            throw invalid("--rounds and --tasks must be at least 1.");
        }
        report.put("rounds", rounds);
        report.put("tasks", tasks);
        try (var cluster = BenchCluster.in(data, invocation(), tls(report))) {
            new IsolatorBenchmark(cluster.folder(), report).measure(rounds, tasks);
        }
    }
}
