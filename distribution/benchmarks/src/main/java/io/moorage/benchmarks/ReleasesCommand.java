package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.frameworks.ReleaseBenchmark;
import io.moorage.benchmarks.report.Report;
import io.moorage.server.agent.RuntimeChoice;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench releases}. */
@Command(
        name = "releases",
        description = "Measure 'moor run' for a large unchanged directory, and for one changed line.")
final class ReleasesCommand extends BenchCommand.WithData {
    @Option(
            names = "--definitions",
            paramLabel = "N",
            defaultValue = "1000",
            description = "size of the large directory (default: 1000)")
    private int definitions;

    @Option(names = "--count", paramLabel = "N", defaultValue = "5", description = "runs of each sort (default: 5)")
    private int count;

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        if (count < 1 || definitions < 1) {
            throw invalid("Specify at least 1 run and 1 definition.");
        }
        report.put("count", count);
        report.put("definitions", definitions);
        try (var cluster = BenchCluster.in(data, invocation(), tls(report))) {
            cluster.start(RuntimeChoice.process);
            var benchmark = new ReleaseBenchmark(cluster, report, count);
            benchmark.changedLine();
            benchmark.largeDirectory(definitions);
        }
    }
}
