package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.frameworks.ServicesBenchmark;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench services}. */
@Command(
        name = "services",
        description = "Measure many apps on simulated agents: start time, event lag, heap and proxy latency.")
final class ServicesCommand extends BenchCommand.WithData {
    @Option(names = "--apps", paramLabel = "N", defaultValue = "1000", description = "number of apps (default: 1000)")
    private int apps;

    @Option(
            names = "--instances",
            paramLabel = "N",
            defaultValue = "10",
            description = "instances per app (default: 10)")
    private int instances;

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        if (apps < 1 || apps > 9_999 || instances < 1 || instances > 50_000) {
            throw invalid("Specify 1 to 9999 apps and 1 to 50000 instances.");
        }
        report.put("apps", apps);
        report.put("instances", instances);
        try (var master = BenchMaster.start(data, invocation(), tls(report))) {
            new ServicesBenchmark(master, report).measure(apps, instances);
        }
    }
}
