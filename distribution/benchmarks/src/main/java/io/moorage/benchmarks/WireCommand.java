package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.servers.CodecCosts;
import io.moorage.benchmarks.servers.WireBenchmark;
import java.io.IOException;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench wire}. */
@Command(
        name = "wire",
        description =
                "Measure the Mesos HTTP API: task launches on simulated agents, calls on one connection, and CPU per message.")
final class WireCommand extends BenchCommand.WithData {
    @Option(
            names = "--tasks",
            paramLabel = "N",
            defaultValue = "10000",
            description = "tasks per round (default: 10000)")
    private int tasks;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "5",
            description = "number of rounds after warm-up (default: 5)")
    private int rounds;

    @Option(
            names = "--agents",
            paramLabel = "N",
            defaultValue = "40",
            description = "number of simulated agents (default: 40)")
    private int agents;

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        if (Stream.of(tasks, rounds, agents).anyMatch(number -> number < 1)) {
            throw invalid("All numeric options of 'moor bench wire' must be at least 1.");
        }
        report.put("tasks", tasks);
        report.put("rounds", rounds);
        report.put("agents", agents);
        try (var master = BenchMaster.start(data, invocation(), tls(report))) {
            new WireBenchmark(master, report).measure(tasks, rounds, agents);
        }
        new CodecCosts(report).measure();
    }
}
