package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.servers.StateBenchmark;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench state}. */
@Command(
        name = "state",
        description =
                "Measure /state and /health latency while clients poll a large cluster, and the effect on offer throughput.")
final class StateCommand extends BenchCommand.WithData {
    @Option(
            names = "--agents",
            paramLabel = "N",
            defaultValue = "10000",
            description = "number of simulated agents (default: 10000)")
    private int agents;

    @Option(
            names = "--tasks",
            paramLabel = "N",
            defaultValue = "100000",
            description = "total number of tasks (default: 100000)")
    private int tasks;

    @Option(
            names = "--pollers",
            paramLabel = "N",
            defaultValue = "20",
            description = "number of clients polling /state (default: 20)")
    private int pollers;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "30",
            description = "seconds to measure, with and without pollers (default: 30)")
    private int seconds;

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        if (Stream.of(agents, tasks, pollers, seconds).anyMatch(number -> number < 1)) {
            throw invalid("All numeric options of 'moor bench state' must be at least 1.");
        }
        report.put("agents", agents);
        report.put("tasks", tasks);
        report.put("pollers", pollers);
        try (var master = BenchMaster.start(data, invocation(), tls(report))) {
            new StateBenchmark(master, report).measure(agents, tasks, pollers, Duration.ofSeconds(seconds));
        }
    }
}
