package io.moorage.benchmarks.savings;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * Services that run throughout, and batch tasks.
 *
 * @param tasks sorted by submission time
 */
public record Workload(List<Service> services, List<BatchTask> tasks) {
    static final int MACHINE_CPUS = 64;
    static final int MACHINE_MEM_MIB = 256 * 1024;
    static final int TASK_MEM_MIB = 1024;
    static final Duration STEP = Duration.ofMinutes(5);

    public Workload {
        services = List.copyOf(services);
        tasks = tasks.stream()
                .sorted(Comparator.comparingDouble(BatchTask::submit))
                .toList();
    }

    /** @param usedCpus the use in each {@link #STEP}; it repeats if batch tasks run for longer */
    record Service(double cpus, double memMib, List<Double> usedCpus) {
        Service {
            usedCpus = List.copyOf(usedCpus);
        }

        double usedCpusAt(long millis) {
            return usedCpus.get((int) (millis / STEP.toMillis() % usedCpus.size()));
        }
    }

    /** @param submit the seconds from the start of the trace */
    record BatchTask(double submit, double seconds, double cpus, double usedCpus) {}

    Workload onlyServices() {
        return new Workload(services, List.of());
    }

    Workload onlyBatch() {
        return new Workload(List.of(), tasks);
    }

    /** Returns the machines that the services' requests would fill without gaps. */
    int serviceMachinesMin() {
        return (int) Math.ceil(Math.max(
                services.stream().mapToDouble(Service::cpus).sum() / MACHINE_CPUS,
                services.stream().mapToDouble(Service::memMib).sum() / MACHINE_MEM_MIB));
    }
}
