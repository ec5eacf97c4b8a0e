package io.moorage.benchmarks.savings;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** What is free on one machine. It shares no code with the master, so that it can check the master's placements. */
final class GpuMachine {
    private static final long GPU = 1000;

    private final Map<String, Long> shared = new HashMap<>();
    private long cpus;
    private long mem;
    private long wholeGpus;

    GpuMachine(GpuTrace.Size size) {
        cpus = size.cpus();
        mem = size.mem();
        wholeGpus = size.gpus() / GPU;
    }

    boolean fits(GpuTrace.Size task) {
        return cpus >= task.cpus()
                && mem >= task.mem()
                && (wholeGpus * GPU >= task.gpus() || tightest(task).isPresent());
    }

    /** Returns the shared GPU with the least room that suffices. */
    Optional<String> tightest(GpuTrace.Size task) {
        return shared.entrySet().stream()
                .filter(gpu -> gpu.getValue() >= task.gpus())
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    /** @param device the GPU of a share; a new name takes an unused GPU */
    void add(GpuTrace.Size task, String device) {
        cpus -= task.cpus();
        mem -= task.mem();
        long room = 0;
        if (task.gpus() % GPU == 0) {
            wholeGpus -= task.gpus() / GPU;
        } else {
            wholeGpus -= shared.containsKey(device) ? 0 : 1;
            room = shared.getOrDefault(device, GPU) - task.gpus();
            shared.put(device, room);
        }
        if (cpus < 0 || mem < 0 || wholeGpus < 0 || room < 0) {
            throw new IllegalStateException("Task %s was placed on a machine without room for it.".formatted(task));
        }
    }

    /** Returns the free CPUs plus the free GPUs, each as a fraction of the given amount. */
    double free(long cpusMax, long gpusMax) {
        long gpus = wholeGpus * GPU;
        for (long room : shared.values()) {
            gpus += room;
        }
        return (double) cpus / cpusMax + (double) gpus / gpusMax;
    }
}
