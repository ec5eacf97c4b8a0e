package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.frameworks.AddressesBenchmark;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench addresses}. */
@Command(
        name = "addresses",
        description = "Measure how long a change of health takes to reach the templates of tasks on simulated agents.")
final class AddressesCommand extends BenchCommand.WithData {
    @Option(names = "--agents", paramLabel = "N", defaultValue = "100", description = "number of agents (default: 100)")
    private int agents;

    @Option(
            names = "--tasks",
            paramLabel = "N",
            defaultValue = "1000",
            description = "tasks with a template (default: 1000)")
    private int tasks;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "10",
            description = "changes for each latency (default: 10)")
    private int rounds;

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        if (agents < 1 || agents > 1_000 || tasks < 1 || tasks > 50_000 || rounds < 1) {
            throw invalid("Specify 1 to 1000 agents, 1 to 50000 tasks and at least 1 round.");
        }
        report.put("agents", agents);
        report.put("tasks", tasks);
        try (var master = BenchMaster.start(data, invocation(), tls(report))) {
            new AddressesBenchmark(master, report, tasks).measure(agents, rounds);
        }
    }
}
