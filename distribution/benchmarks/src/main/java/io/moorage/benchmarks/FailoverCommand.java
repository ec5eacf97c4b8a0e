package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.servers.FailoverBenchmark;
import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench failover}. */
@Command(
        name = "failover",
        description = "Measure the first write and the first launch after the leader is killed, stopped or paused.")
final class FailoverCommand extends BenchCommand.WithData {
    @Option(names = "--count", paramLabel = "N", defaultValue = "5", description = "failovers per fault (default: 5)")
    private int count;

    @Option(
            names = "--busy-seconds",
            paramLabel = "N",
            defaultValue = "60",
            description = "time to count elections with all CPUs overloaded (default: 60)")
    private int busySeconds;

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        if (count < 1 || busySeconds < 0) {
            throw invalid("--count must be at least 1 and --busy-seconds at least 0.");
        }
        report.put("count", count);
        report.put("busySeconds", busySeconds);
        try (var cluster = BenchCluster.in(data, invocation(), tls(report))) {
            new FailoverBenchmark(cluster, cluster.startThreeMasters(), report)
                    .measure(count, Duration.ofSeconds(busySeconds));
        }
    }
}
