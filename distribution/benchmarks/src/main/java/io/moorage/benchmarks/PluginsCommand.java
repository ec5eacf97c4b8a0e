package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.frameworks.PluginBenchmark;
import io.moorage.benchmarks.report.Report;
import io.moorage.server.agent.RuntimeChoice;
import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench plugins}. */
@Command(
        name = "plugins",
        description =
                "Measure plugin install time, request latency, idle overhead and the impact of a misbehaving plugin.")
final class PluginsCommand extends BenchCommand.WithData {
    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "500",
            description = "number of requests and offers (default: 500); runs a tenth as many installs")
    private int count;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "60",
            description = "seconds to measure idle plugins (default: 60)")
    private int seconds;

    @Override
    void measure(Report report) throws IOException {
        report.put("count", count);
        report.put("seconds", seconds);
        try (var cluster = BenchCluster.in(data, invocation(), tls(report))) {
            cluster.start(RuntimeChoice.process);
            new PluginBenchmark(cluster, report).measure(count, Duration.ofSeconds(seconds));
            report.put("cpuUpSeconds", cluster.up().cpuSeconds());
        }
    }
}
