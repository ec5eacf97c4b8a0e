package io.moorage.master.usage;

import io.moorage.api.Resources;
import io.moorage.api.TaskUsage;

/** The accounted resources, with memory and disk in MiB. Depending on the context, they are multiplied by seconds. */
public record Quantities(double cpus, double mem, double disk, double gpus) {
    public static final Quantities NONE = new Quantities(0, 0, 0, 0);
    private static final double BYTES_PER_MIB = 1024 * 1024;
    private static final double MIB_PER_GIB = 1024;
    private static final double SECONDS_PER_HOUR = 3600;
    /** Keeps sums finite, whatever an agent reports. */
    private static final double TASK_CPUS_MAX = 100_000;

    public static Quantities of(Resources resources) {
        var plain = resources.flattened();
        return new Quantities(
                plain.units(Resources.CPUS),
                plain.units(Resources.MEM),
                plain.units(Resources.DISK),
                plain.units(Resources.GPUS));
    }

    public static Quantities of(TaskUsage usage) {
        return new Quantities(Math.min(usage.cpus(), TASK_CPUS_MAX), usage.memBytes() / BYTES_PER_MIB, 0, 0);
    }

    public Quantities plus(Quantities other) {
        return new Quantities(cpus + other.cpus, mem + other.mem, disk + other.disk, gpus + other.gpus);
    }

    /** Returns the difference, clamping each amount at zero. */
    public Quantities minusUpTo(Quantities other) {
        return plus(other.times(-1)).max(NONE);
    }

    public Quantities times(double factor) {
        return new Quantities(cpus * factor, mem * factor, disk * factor, gpus * factor);
    }

    public Quantities max(Quantities other) {
        return new Quantities(
                Math.max(cpus, other.cpus),
                Math.max(mem, other.mem),
                Math.max(disk, other.disk),
                Math.max(gpus, other.gpus));
    }

    /** Converts resource-seconds to CPU-hours, GiB-hours and GPU-hours. */
    public Quantities toHours() {
        return new Quantities(cpus, mem / MIB_PER_GIB, disk / MIB_PER_GIB, gpus).times(1 / SECONDS_PER_HOUR);
    }

    /** Returns one number for ranking without prices: a CPU equals 4 GiB of memory, and a GPU 16 CPUs. */
    public double weight() {
        return cpus + mem / (4 * MIB_PER_GIB) + 16 * gpus;
    }
}
