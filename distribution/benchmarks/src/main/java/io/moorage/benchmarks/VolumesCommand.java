package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.StoreCluster;
import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.volumes.PageLayout;
import io.moorage.benchmarks.volumes.VolumeBenchmark;
import io.moorage.benchmarks.volumes.VolumeBenchmark.Case;
import io.moorage.server.options.ByteSize;
import java.util.EnumSet;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench volumes}. */
@Command(
        name = "volumes",
        description =
                "Time moves and the first snapshot of a volume whose service keeps rewriting a hundredth of its pages.")
final class VolumesCommand extends BenchCommand.WithData {
    @Option(
            names = "--size",
            paramLabel = "SIZE",
            converter = ByteSize.class,
            description = "data in the volume; the disk needs up to three times as much (default: 2GB)")
    private long size = 2L << 30;

    @Option(
            names = "--random",
            paramLabel = "PERCENT",
            description = "incompressible part of each page; less needs less room in the store (default: 100)")
    private int randomPercent = 100;

    @Option(names = "--moves", paramLabel = "N", description = "number of moves (default: 3)")
    private int moves = 3;

    @Option(
            names = "--cases",
            paramLabel = "CASE",
            split = ",",
            description = "any of ${COMPLETION-CANDIDATES} (default: all)")
    private List<Case> cases = List.of();

    @Override
    void measure(Report report) throws Exception {
        if (size < 1 << 20 || moves < 1 || randomPercent < 1 || randomPercent > 100) {
            throw invalid("Specify a --size of at least 1MB, at least one move, and --random from 1 to 100.");
        }
        report.put("sizeBytes", (double) size);
        report.put("randomPercent", randomPercent);
        var layout = new PageLayout(size / PageLayout.PAGE_BYTES, randomPercent);
        try (var cluster = new StoreCluster(data, invocation())) {
            cluster.start(tls(report), 3 * layout.volumeMib());
            VolumeBenchmark.measure(
                    cluster,
                    report,
                    layout,
                    cases.isEmpty() ? EnumSet.allOf(Case.class) : EnumSet.copyOf(cases),
                    moves);
        }
    }
}
