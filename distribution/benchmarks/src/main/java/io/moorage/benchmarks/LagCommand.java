package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.cluster.FirstLines;
import io.moorage.benchmarks.cluster.TaskEvents;
import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.tasks.LagBenchmark;
import io.moorage.server.agent.RuntimeChoice;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench lag}. */
@Command(
        name = "lag",
        description = "Measure how long a state change takes to reach the event stream and GET responses.")
final class LagCommand extends BenchCommand.WithData {
    @Option(names = "--count", paramLabel = "N", defaultValue = "200", description = "number of kills (default: 200)")
    private int count;

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        report.put("count", count);
        try (var cluster = BenchCluster.in(data, invocation(), tls(report))) {
            cluster.start(RuntimeChoice.process);
            try (var events = new TaskEvents(cluster.master());
                    var lines = new FirstLines(cluster.folder())) {
                new LagBenchmark(cluster, events, lines, report).measure(count);
            }
            cluster.reportUsage(RuntimeChoice.process, report);
        }
    }
}
