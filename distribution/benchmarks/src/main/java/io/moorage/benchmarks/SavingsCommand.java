package io.moorage.benchmarks;

import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.benchmarks.jobs.JobsBenchmark;
import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.savings.GpuBenchmark;
import io.moorage.benchmarks.savings.MemoryBenchmark;
import io.moorage.benchmarks.savings.SavingsBenchmark;
import io.moorage.benchmarks.savings.WorkloadGenerator;
import io.moorage.binpacking.BinPackingAllocator;
import io.moorage.replay.trace.TraceFiles;
import io.moorage.replay.trace.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench savings}. */
@Command(
        name = "savings",
        description = "Replay services and batch tasks in simulated time, and find the fewest machines for separate"
                + " clusters, one pool, and one pool with reclaim.",
        footer = {
            "",
            "The traces are two CSV files, plain or gzipped, with these columns:",
            "  services.csv.gz  cpus, mem (MiB), used_cpus_every_300s (separated by spaces)",
            "  batch.csv        submit (seconds from the start), seconds, cpus, used_cpus",
            "",
            "The part 'memory' replays the same files with generated memory use, so that tasks",
            "are evicted. It runs only if --part names it.",
            "",
            "The part 'jobs' compares batch with EASY backfill on each *.swf or *.swf.gz file",
            "(Standard Workload Format: 18 values per line, of which it reads 2, 4, 5, 8 and 9).",
            "",
            "The part 'gpus' measures how many GPUs an overloaded cluster allocates:",
            "  *pod_list*.csv   cpu_milli, memory_mib, num_gpu, gpu_milli (share of one GPU)",
            "  *node_list*.csv  cpu_milli, memory_mib, gpu"
        })
final class SavingsCommand extends BenchCommand {
    @Option(names = "--traces", paramLabel = "DIR", description = "directory of traces (default: a generated workload)")
    private Optional<Path> traces = Optional.empty();

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "seed of generated workloads and memory use, and first seed of the part 'gpus' (default: 1)")
    private long seed;

    @Option(names = "--seeds", paramLabel = "N", description = "number of seeds of the part 'gpus' (default: 10)")
    private int seeds = 10;

    @Option(
            names = "--allocator",
            paramLabel = "NAME",
            description = "the master's allocator: drf or bin-packing (default: drf, as in a new cluster)")
    private String allocator = "drf";

    @Option(
            names = "--machines",
            paramLabel = "N",
            description = "replay one pool with reclaim on this many machines, instead of searching for the fewest")
    private Optional<Integer> machines = Optional.empty();

    @Option(names = "--plot", paramLabel = "FILE", description = "write a plot as SVG")
    private Optional<Path> plot = Optional.empty();

    @Option(
            names = "--part",
            paramLabel = "NAME",
            split = ",",
            description = "parts to run: ${COMPLETION-CANDIDATES} (default: each part that has traces)")
    private List<Part> parts = new ArrayList<>();

    @Override
    void measure(Report report) throws IOException {
        Optional<SnapshotAllocator> plugin = switch (allocator) {
            case "bin-packing" -> Optional.of(new BinPackingAllocator());
            case "drf" -> Optional.empty();
            default -> throw invalid("--allocator must be bin-packing or drf; got '%s'.".formatted(allocator));
        };
        if (plot.map(Path::toAbsolutePath)
                .filter(file -> Files.isDirectory(file) || !Files.isDirectory(file.resolveSibling(".")))
                .isPresent()) {
            throw invalid("--plot must name a file in an existing directory; got '%s'.".formatted(plot.get()));
        }
        if (seeds < 1) {
            throw invalid("--seeds must be at least 1; got %d.".formatted(seeds));
        }
        var selected = selected();
        if (plot.isPresent() && !selected.contains(Part.MACHINES)) {
            throw invalid("--plot needs the part 'machines'.");
        }
        machines.ifPresent(count -> checkMachines(count, selected));
        report.put("workload", traces.map(Path::toString).orElse("generated with seed " + seed));
        report.put("allocator", allocator);
        for (var part : selected) {
            switch (part) {
                case MACHINES -> measureMachines(report, plugin);
                case MEMORY -> {
                    var benchmark = new MemoryBenchmark(report, workload(), seed, plugin);
                    machines.ifPresentOrElse(benchmark::measureOn, benchmark::measure);
                }
                case JOBS -> JobsBenchmark.measure(report, jobLists(), plugin);
                case GPUS ->
                    GpuBenchmark.measure(
                            report,
                            traces.orElseThrow(() -> invalid("The part 'gpus' needs --traces.")),
                            seed,
                            seeds,
                            plugin);
            }
        }
    }

    private void checkMachines(int count, Set<Part> selected) {
        if (count < 1 || count > SavingsBenchmark.MACHINES_MAX) {
            throw invalid("--machines must be from 1 to %d; got %d.".formatted(SavingsBenchmark.MACHINES_MAX, count));
        }
        if (!selected.contains(Part.MACHINES) && !selected.contains(Part.MEMORY)) {
            throw invalid("--machines needs the part 'machines' or 'memory'.");
        }
        if (plot.isPresent()) {
            throw invalid("--plot compares the results of the search, which --machines skips. Omit one of them.");
        }
    }

    /** Without any traces, the part 'machines' generates its workload or reports the missing file. */
    private Set<Part> selected() {
        var selected = EnumSet.noneOf(Part.class);
        selected.addAll(parts);
        if (parts.isEmpty() && traces.isPresent() && machines.isEmpty()) {
            Stream.of(Part.values())
                    .filter(part -> part != Part.MEMORY
                            && !TraceFiles.matching(traces.get(), part.files).isEmpty())
                    .forEach(selected::add);
        }
        return selected.isEmpty() ? EnumSet.of(Part.MACHINES) : selected;
    }

    private void measureMachines(Report report, Optional<SnapshotAllocator> plugin) throws IOException {
        var benchmark = new SavingsBenchmark(report, workload(), plugin);
        if (machines.isPresent()) {
            benchmark.measureOn(machines.get());
            return;
        }
        var svg = benchmark.measure();
        if (plot.isPresent()) {
            Files.writeString(plot.get(), svg);
        }
    }

    private Workload workload() {
        return traces.map(TraceFiles::read)
                .orElseGet(() -> new WorkloadGenerator(seed, Duration.ofDays(2)).generate(150, 3000));
    }

    private List<Path> jobLists() {
        return traces.map(directory -> TraceFiles.matching(directory, Part.JOBS.files))
                .filter(files -> !files.isEmpty())
                .orElseThrow(() -> invalid("The part 'jobs' needs --traces with a directory that has a .swf file."));
    }

    /** An independent measurement, with the glob of its trace files. */
    private enum Part {
        MACHINES("{services,batch}.csv{,.gz}"),
        MEMORY(MACHINES.files),
        JOBS("*.swf{,.gz}"),
        GPUS(TraceFiles.POD_LISTS);

        private final String files;

        Part(String files) {
            this.files = files;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
