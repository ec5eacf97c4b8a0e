package io.moorage.benchmarks.savings;

import io.moorage.replay.trace.Workload;
import io.moorage.replay.trace.Workload.BatchTask;
import io.moorage.replay.trace.Workload.Service;
import java.util.ArrayList;
import java.util.Random;

/** Seeded memory use for a workload that has none. Services keep their requests, and all CPU figures stay as they are. */
final class MemoryGenerator {
    private static final double SERVICE_USE_MIN = 0.3;
    private static final double SERVICE_USE_MAX = 0.7;
    /** One spike a day on average. */
    private static final double SPIKE_CHANCE = 1.0 / 288;

    private static final int SPIKE_STEPS_MAX = 6;
    private static final int TASK_MIB_PER_CPU_MIN = 2048;
    /** The machines' own ratio, so that a cluster for batch alone needs no more machines than without memory use. */
    private static final int TASK_MIB_PER_CPU_MAX = Workload.MACHINE_MEM_MIB / Workload.MACHINE_CPUS;

    private static final double TASK_USE_MIN = 0.8;

    private final Random random;

    MemoryGenerator(long seed) {
        random = new Random(seed);
    }

    Workload addTo(Workload workload) {
        return new Workload(
                workload.services().stream().map(this::service).toList(),
                workload.tasks().stream().map(this::task).toList());
    }

    /** A service uses a fixed part of its request, and all of it during a spike. */
    private Service service(Service service) {
        double usual = service.memMib() * random.nextDouble(SERVICE_USE_MIN, SERVICE_USE_MAX);
        var used = new ArrayList<Double>();
        int spikeEnd = 0;
        for (int step = 0; step < service.usedCpus().size(); step++) {
            if (random.nextDouble() < SPIKE_CHANCE) {
                spikeEnd = step + 1 + random.nextInt(SPIKE_STEPS_MAX);
            }
            used.add(step < spikeEnd ? service.memMib() : usual);
        }
        return new Service(service.cpus(), service.memMib(), service.usedCpus(), used);
    }

    private BatchTask task(BatchTask task) {
        double request = Math.ceil(task.cpus() * random.nextDouble(TASK_MIB_PER_CPU_MIN, TASK_MIB_PER_CPU_MAX));
        double used = request * random.nextDouble(TASK_USE_MIN, 1);
        return new BatchTask(task.submit(), task.seconds(), task.cpus(), task.usedCpus(), request, used);
    }
}
