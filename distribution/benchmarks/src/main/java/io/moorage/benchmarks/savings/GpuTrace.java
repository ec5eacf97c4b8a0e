package io.moorage.benchmarks.savings;

import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import io.moorage.replay.trace.TraceTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * A list of tasks and a list of machines, in the columns of Alibaba's openb trace.
 *
 * @param tasksWithModel how many tasks name GPU models in the column {@code gpu_spec}, which a replay does not apply
 */
public record GpuTrace(List<Size> tasks, List<Size> machines, long tasksWithModel) {
    /** The GPUs that the arrivals request, as a multiple of those that the machines have. */
    private static final double LOAD = 1.3;

    private static final int ARRIVALS_MAX = 200_000;
    private static final int GPUS_MAX = 64;
    private static final double AMOUNT_MAX = 1e8;

    /** CPUs and GPUs are in thousandths, and memory is in MiB. */
    record Size(long cpus, long mem, long gpus) {
        Resources resources() {
            return Resources.of(cpus / 1000.0, (double) mem, 0).with(Resources.GPUS, new Scalar(gpus));
        }
    }

    public GpuTrace {
        tasks = List.copyOf(tasks);
        machines = List.copyOf(machines);
    }

    GpuTrace(List<Size> tasks, List<Size> machines) {
        this(tasks, machines, 0);
    }

    static GpuTrace read(Path taskFile, Path machineFile) {
        var rows = TraceTable.read(taskFile, "cpu_milli", "memory_mib", "num_gpu", "gpu_milli");
        var tasks = rows.stream().map(GpuTrace::task).toList();
        var machines = TraceTable.read(machineFile, "cpu_milli", "memory_mib", "gpu").stream()
                .map(row -> size(row, 1000 * Math.round(row.number("gpu", 0, GPUS_MAX))))
                .toList();
        if (gpus(machines) == 0) {
            throw TraceTable.invalid(machineFile, "No machine has a GPU.");
        }
        if (gpus(machines) * LOAD * tasks.size() > (double) gpus(tasks) * ARRIVALS_MAX) {
            throw TraceTable.invalid(
                    taskFile,
                    "Its tasks request so few GPUs that more than %d would have to arrive.".formatted(ARRIVALS_MAX));
        }
        return new GpuTrace(
                tasks,
                machines,
                rows.stream().filter(row -> row.has("gpu_spec")).count());
    }

    private static Size task(TraceTable.Row row) {
        long count = Math.round(row.number("num_gpu", 0, GPUS_MAX));
        return size(row, count == 1 ? Math.round(row.number("gpu_milli", 0, 1000)) : count * 1000);
    }

    /** A task must request something, so it gets at least a thousandth of a CPU. */
    private static Size size(TraceTable.Row row, long gpus) {
        return new Size(
                Math.max(1, Math.round(row.number("cpu_milli", 0, AMOUNT_MAX))),
                Math.round(row.number("memory_mib", 0, AMOUNT_MAX)),
                gpus);
    }

    static long gpus(List<Size> sizes) {
        return sizes.stream().mapToLong(Size::gpus).sum();
    }

    /** Returns the tasks in random order, followed by random ones again, until they request {@link #LOAD} times the machines' GPUs. */
    List<Size> arrivals(long seed) {
        var random = new Random(seed);
        var shuffled = new ArrayList<>(tasks);
        Collections.shuffle(shuffled, random);
        var arrivals = new ArrayList<Size>();
        for (long left = Math.round(gpus(machines) * LOAD);
                left > 0;
                left -= arrivals.getLast().gpus()) {
            arrivals.add(shuffled.get(
                    arrivals.size() < shuffled.size() ? arrivals.size() : random.nextInt(shuffled.size())));
        }
        return arrivals;
    }
}
