package io.moorage.benchmarks;

import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.savings.RentalBenchmark;
import io.moorage.benchmarks.savings.WorkloadGenerator;
import io.moorage.replay.trace.TraceFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench pools}. */
@Command(
        name = "pools",
        description = "Replay batch tasks in simulated time, and compare a node pool with fixed machines.",
        footer = {
            "",
            "Machines have 64 CPUs and 256 GiB and boot in two minutes. The trace is a CSV file:",
            "  batch.csv  submit (seconds from the start), seconds, cpus, used_cpus"
        })
final class PoolsCommand extends BenchCommand {
    @Option(
            names = "--traces",
            paramLabel = "DIR",
            description = "directory of the trace (default: a generated workload)")
    private Optional<Path> traces = Optional.empty();

    @Option(
            names = "--idle",
            paramLabel = "SECONDS",
            split = ",",
            defaultValue = "300",
            description = "the pool's idleSeconds; one replay for each value (default: 300)")
    private List<Integer> idleSeconds = List.of();

    @Option(names = "--fixed", paramLabel = "N", description = "fixed machines to compare with, or 0 (default: 38)")
    private int fixed = 38;

    @Override
    void measure(Report report) {
        if (fixed < 0) {
            throw invalid("--fixed must be at least 0; got %d.".formatted(fixed));
        }
        if (idleSeconds.stream().anyMatch(idle -> idle < 0)) {
            throw invalid("--idle must be at least 0; got %s.".formatted(idleSeconds));
        }
        report.put("workload", traces.map(Path::toString).orElse("generated"));
        var workload = traces.map(TraceFiles::readBatch)
                .orElseGet(() -> new WorkloadGenerator(1, Duration.ofHours(6)).generate(0, 3000));
        RentalBenchmark.measure(report, workload, idleSeconds, fixed);
    }
}
