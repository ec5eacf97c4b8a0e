package io.moorage.replay.trace;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * Services that run throughout, and batch tasks.
 *
 * @param tasks sorted by submission time
 */
public record Workload(List<Service> services, List<BatchTask> tasks) {
    public static final int MACHINE_CPUS = 64;
    public static final int MACHINE_MEM_MIB = 256 * 1024;
    public static final int TASK_MEM_MIB = 1024;
    public static final Duration STEP = Duration.ofMinutes(5);

    public Workload {
        services = List.copyOf(services);
        tasks = tasks.stream()
                .sorted(Comparator.comparingDouble(BatchTask::submit))
                .toList();
    }

    /** The lists have the use in each {@link #STEP}. They repeat if batch tasks run for longer. */
    public record Service(double cpus, double memMib, List<Double> usedCpus, List<Double> usedMemMib) {
        public Service {
            usedCpus = List.copyOf(usedCpus);
            usedMemMib = List.copyOf(usedMemMib);
        }

        /** Creates a service that uses all of its memory. */
        public Service(double cpus, double memMib, List<Double> usedCpus) {
            this(cpus, memMib, usedCpus, List.of(memMib));
        }

        public double usedCpusAt(long millis) {
            return at(usedCpus, millis);
        }

        public double usedMemMibAt(long millis) {
            return at(usedMemMib, millis);
        }

        private static double at(List<Double> steps, long millis) {
            return steps.get((int) (millis / STEP.toMillis() % steps.size()));
        }
    }

    /** A task whose time of submission is in seconds from the start of the trace. */
    public record BatchTask(
            double submit, double seconds, double cpus, double usedCpus, double memMib, double usedMemMib) {
        public BatchTask(double submit, double seconds, double cpus, double usedCpus) {
            this(submit, seconds, cpus, usedCpus, TASK_MEM_MIB, TASK_MEM_MIB);
        }
    }

    public Workload onlyServices() {
        return new Workload(services, List.of());
    }

    public Workload onlyBatch() {
        return new Workload(List.of(), tasks);
    }

    public double batchCpuHours() {
        return tasks.stream()
                .mapToDouble(task -> task.cpus() * task.seconds() / 3600)
                .sum();
    }

    /** Returns the machines that the services' requests would fill without gaps. */
    public int serviceMachinesMin() {
        return (int) Math.ceil(Math.max(
                services.stream().mapToDouble(Service::cpus).sum() / MACHINE_CPUS,
                services.stream().mapToDouble(Service::memMib).sum() / MACHINE_MEM_MIB));
    }

    /** Returns when the last batch task would end if none waited. */
    public double seconds() {
        return tasks.stream()
                .mapToDouble(task -> task.submit() + task.seconds())
                .max()
                .orElse(0);
    }
}
