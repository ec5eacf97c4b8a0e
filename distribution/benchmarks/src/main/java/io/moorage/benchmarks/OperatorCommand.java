package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.frameworks.OperatorBenchmark;
import io.moorage.benchmarks.report.Report;
import io.moorage.server.agent.RuntimeChoice;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench operator}. */
@Command(name = "operator", description = "Measure how long an installed operator takes to see a child's change.")
final class OperatorCommand extends BenchCommand.WithData {
    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "100",
            description = "changes of each sort (default: 100)")
    private int count;

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        if (count < 1) {
            throw invalid("Specify at least 1 change.");
        }
        report.put("count", count);
        try (var cluster = BenchCluster.in(data, invocation(), tls(report))) {
            cluster.start(RuntimeChoice.process);
            new OperatorBenchmark(cluster, report).measure(count);
        }
    }
}
