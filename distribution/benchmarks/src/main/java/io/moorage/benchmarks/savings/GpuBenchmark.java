package io.moorage.benchmarks.savings;

import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.benchmarks.report.Report;
import io.moorage.replay.trace.TraceFiles;
import io.moorage.replay.trace.TraceTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Measures the share of GPUs that an overloaded cluster allocates, beside a model of best fit on the same arrivals. */
public final class GpuBenchmark {
    private GpuBenchmark() {}

    /** Replays each list of tasks with that many seeds, starting with the given one. */
    public static void measure(
            Report report, Path directory, long firstSeed, int seeds, Optional<SnapshotAllocator> allocator) {
        var machineFiles = TraceFiles.matching(directory, TraceFiles.NODE_LISTS);
        var taskFiles = TraceFiles.matching(directory, TraceFiles.POD_LISTS);
        if (machineFiles.size() != 1 || taskFiles.isEmpty()) {
            throw TraceTable.invalid(
                    directory,
                    "It must have one *node_list*.csv and at least one *pod_list*.csv; it has %d and %d."
                            .formatted(machineFiles.size(), taskFiles.size()));
        }
        var traces = taskFiles.stream()
                .map(file -> GpuTrace.read(file, machineFiles.getFirst()))
                .toList();
        for (int list = 0; list < traces.size(); list++) {
            var trace = traces.get(list);
            var name = taskFiles.get(list).getFileName().toString();
            var field = list == 0 ? "gpus" : "gpus" + (list + 1);
            if (trace.tasksWithModel() > 0) {
                report.say(
                        "Warning: %s: the replay ignores the column 'gpu_spec', which %d of %d tasks set. They run on any GPU model, so the result may be too high."
                                .formatted(
                                        name,
                                        trace.tasksWithModel(),
                                        trace.tasks().size()));
                report.put(field + "IgnoredGpuSpecs", (double) trace.tasksWithModel());
            }
            double onePercent = GpuTrace.gpus(trace.machines()) / 100.0;
            double moorage = 0;
            double bestFit = 0;
            for (int i = 0; i < seeds; i++) {
                var arrivals = trace.arrivals(firstSeed + i);
                var step = "%s, seed %d, arrivals".formatted(name, firstSeed + i);
                double allocated = new GpuReplay(trace.machines(), allocator)
                                .run(arrivals, done -> report.progress(step, done, arrivals.size()))
                        / onePercent;
                double reference = bestFit(trace.machines(), arrivals) / onePercent;
                report.say(String.format(
                        Locale.ROOT,
                        "%s, seed %d: %.2f %% of GPUs allocated; best fit %.2f %%",
                        name,
                        firstSeed + i,
                        allocated,
                        reference));
                moorage += allocated / seeds;
                bestFit += reference / seeds;
            }
            report.put(field + "Trace", name);
            report.single(field + "AllocatedPercent", name + ": GPUs allocated", moorage, "%");
            report.single(field + "BestFitPercent", name + ": GPUs allocated by best fit", bestFit, "%");
        }
    }

    /** Places each task on the machine with the fewest free CPUs and GPUs, and on its fullest GPU. Returns the allocated GPUs. */
    static long bestFit(List<GpuTrace.Size> sizes, List<GpuTrace.Size> arrivals) {
        var machines = sizes.stream().map(GpuMachine::new).toList();
        long cpusMax = sizes.stream().mapToLong(GpuTrace.Size::cpus).max().orElseThrow();
        long gpusMax = sizes.stream().mapToLong(GpuTrace.Size::gpus).max().orElseThrow();
        var placed = new ArrayList<GpuTrace.Size>();
        for (var task : arrivals) {
            machines.stream()
                    .filter(machine -> machine.fits(task))
                    .min(Comparator.comparingDouble(machine -> machine.free(cpusMax, gpusMax)))
                    .ifPresent(machine -> {
                        machine.add(task, machine.tightest(task).orElse("gpu" + placed.size()));
                        placed.add(task);
                    });
        }
        return GpuTrace.gpus(placed);
    }
}
