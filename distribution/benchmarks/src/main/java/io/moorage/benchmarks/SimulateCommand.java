package io.moorage.benchmarks;

import io.moorage.benchmarks.report.Report;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench simulate}. */
@Command(name = "simulate", description = "Measure simulations per second on one thread.")
final class SimulateCommand extends BenchCommand {
    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "200",
            description = "number of simulations (default: 200)")
    private int seeds;

    @Override
    void measure(Report report) {
        new SimulateBenchmark(report).measure(seeds);
    }
}
