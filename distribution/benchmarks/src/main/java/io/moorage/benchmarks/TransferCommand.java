package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.transfer.TransferBenchmark;
import io.moorage.benchmarks.transfer.TransferBenchmark.Case;
import io.moorage.server.options.ByteSize;
import java.util.EnumSet;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench transfer}. */
@Command(
        name = "transfer",
        description =
                "Compare uploads, downloads and forwarded ports with curl from nginx, and time launches beside them.")
final class TransferCommand extends BenchCommand.WithData {
    @Option(
            names = "--size",
            paramLabel = "SIZE",
            converter = ByteSize.class,
            description = "random bytes in each transfer (default: 1GB)")
    private long size = 1L << 30;

    @Option(names = "--runs", paramLabel = "N", description = "runs of each case (default: 5)")
    private int runs = 5;

    @Option(
            names = "--cases",
            paramLabel = "CASE",
            split = ",",
            description = "any of ${COMPLETION-CANDIDATES} (default: all)")
    private List<Case> cases = List.of();

    @Option(names = "--launches", paramLabel = "N", description = "launches in each run (default: 20)")
    private int launches = 20;

    @Option(
            names = "--rate",
            paramLabel = "SIZE",
            converter = ByteSize.class,
            description = "bytes per second of each of the ten transfers beside the launches (default: 2MB)")
    private long rate = 2L << 20;

    @Override
    void measure(Report report) throws Exception {
        if (runs < 1 || launches < 1) {
            throw invalid("--runs and --launches must be at least 1.");
        }
        report.put("sizeBytes", (double) size);
        report.put("runs", runs);
        var selected = cases.isEmpty() ? EnumSet.allOf(Case.class) : EnumSet.copyOf(cases);
        try (var cluster = BenchCluster.in(data, invocation(), tls(report))) {
            new TransferBenchmark(cluster, report, size, runs).measure(selected, launches, rate);
        }
    }
}
