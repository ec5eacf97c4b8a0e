package io.moorage.benchmarks;

import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.servers.GridBenchmark;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench grid}. */
@Command(name = "grid", description = "Measure a large cluster's offers, its failover and each master's heap.")
final class GridCommand extends BenchCommand.WithData {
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

    @Option(names = "--offers-only", description = "measure the offers, without the heap and the failover")
    private boolean offersOnly;

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        if (agents < 1 || tasks < 1) {
            throw invalid("All numeric options of 'moor bench grid' must be at least 1.");
        }
        report.put("agents", agents);
        report.put("tasks", tasks);
        GridBenchmark.run(data, invocation(), tls(report), report, agents, tasks, offersOnly);
    }
}
