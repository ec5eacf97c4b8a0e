package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.servers.RestartBenchmark;
import java.io.IOException;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench restart}. */
@Command(
        name = "restart",
        description = "Measure restart time and heap with many stored apps and jobs, and with a tenth of them.")
final class RestartCommand extends BenchCommand.WithData {
    @Option(names = "--apps", paramLabel = "N", defaultValue = "10000", description = "number of apps (default: 10000)")
    private int apps;

    @Option(names = "--versions", paramLabel = "N", defaultValue = "10", description = "versions per app (default: 10)")
    private int versions;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            defaultValue = "100000",
            description = "number of jobs (default: 100000)")
    private int jobs;

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        if (Stream.of(apps, versions, jobs).anyMatch(number -> number < 1)) {
            throw invalid("All numeric options of 'moor bench restart' must be at least 1.");
        }
        report.put("apps", apps);
        report.put("versions", versions);
        report.put("jobs", jobs);
        try (var cluster = BenchCluster.in(data, invocation(), tls(report))) {
            new RestartBenchmark(cluster, report).measure(apps, versions, jobs);
        }
    }
}
