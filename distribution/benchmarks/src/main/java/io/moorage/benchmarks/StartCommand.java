package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.servers.CacheBenchmark;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench start}. */
@Command(name = "start", description = "Measure the startup time of 'moor up' with and without the startup cache.")
final class StartCommand extends BenchCommand.WithData {
    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "10",
            description = "number of starts in each mode (default: 10)")
    private int count;

    @Override
    void measure(Report report) throws IOException {
        report.put("count", count);
        try (var cluster = BenchCluster.in(data, invocation(), tls(report))) {
            new CacheBenchmark(cluster, report).measure(count);
        }
    }
}
