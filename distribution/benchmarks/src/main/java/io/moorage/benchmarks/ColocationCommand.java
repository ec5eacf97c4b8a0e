package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.colocation.ColocationBenchmark;
import io.moorage.benchmarks.colocation.ColocationPlot;
import io.moorage.benchmarks.report.Report;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench colocation}. */
@Command(name = "colocation", description = "Compare a service's latency alone and beside revocable batch work.")
final class ColocationCommand extends BenchCommand.WithData {
    @Option(names = "--pairs", paramLabel = "N", description = "pairs of runs (default: ${DEFAULT-VALUE})")
    private int pairs = 5;

    @Option(names = "--seconds", paramLabel = "N", description = "length of each run (default: ${DEFAULT-VALUE})")
    private int seconds = 30;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description = "load before the first pair (default: ${DEFAULT-VALUE})")
    private int warmUp = 90;

    @Option(
            names = "--batch-command",
            paramLabel = "COMMAND",
            description = "endless revocable work (default: ${DEFAULT-VALUE})")
    private String batchCommand = "exec sha256sum /dev/zero";

    @Option(
            names = "--batch-cpus",
            paramLabel = "N",
            description = "CPUs that a batch task requests (default: ${DEFAULT-VALUE})")
    private double batchCpus = 0.1;

    @Option(names = "--plot", paramLabel = "FILE", description = "write a plot as SVG")
    private Optional<Path> plot = Optional.empty();

    @Override
    void measure(Report report) throws Exception {
        if (pairs < 1 || seconds < 1 || warmUp < 1 || !(batchCpus > 0)) {
            throw invalid("--pairs, --seconds, --warm-up and --batch-cpus must be positive.");
        }
        report.put("pairs", pairs);
        report.put("seconds", seconds);
        report.put("batchCommand", batchCommand);
        report.put("batchCpus", batchCpus);
        var config = new ColocationBenchmark.Config(pairs, seconds, warmUp, batchCommand, batchCpus);
        try (var cluster = BenchCluster.in(data, invocation(), tls(report))) {
            var measured = new ColocationBenchmark(cluster, report, config).measure();
            if (plot.isPresent()) {
                Files.writeString(plot.get(), ColocationPlot.of(measured));
            }
        }
    }
}
