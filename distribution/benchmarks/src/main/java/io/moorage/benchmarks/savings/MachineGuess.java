package io.moorage.benchmarks.savings;

import io.moorage.replay.trace.Workload;
import io.moorage.replay.trace.Workload.BatchTask;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/** Quick approximations of the machines that a workload needs. They only shorten the search, and are never reported. */
final class MachineGuess {
    private MachineGuess() {}

    /** Returns the machines for a first-come, first-served queue in front of CPUs without machine boundaries. */
    static int batch(Workload workload, int max) {
        return IntStream.range(1, max)
                .filter(machines -> meetsTarget(workload.tasks(), machines * Workload.MACHINE_CPUS))
                .findFirst()
                .orElse(max);
    }

    /** Returns the machines for the services' peak use, and for gaps of half a batch task on each of their machines. */
    static int servicesWithReclaim(Workload workload) {
        int steps = workload.services().stream()
                .mapToInt(service -> service.usedCpus().size())
                .max()
                .orElse(0);
        double peak = IntStream.range(0, steps)
                .mapToDouble(step -> workload.services().stream()
                        .mapToDouble(service -> service.usedCpusAt(step * Workload.STEP.toMillis()))
                        .sum())
                .max()
                .orElse(0);
        double gap =
                workload.tasks().stream().mapToDouble(BatchTask::cpus).average().orElse(0) / 2;
        return (int) Math.round((peak + gap * workload.serviceMachinesMin()) / Workload.MACHINE_CPUS);
    }

    private static boolean meetsTarget(List<BatchTask> tasks, double cpus) {
        record Running(double end, double cpus) {}
        var running = new PriorityQueue<>(Comparator.comparingDouble(Running::end));
        double now = 0;
        double waited = 0;
        for (var task : tasks) {
            now = Math.max(now, task.submit());
            while (cpus < task.cpus() && !running.isEmpty()) {
                var next = running.remove();
                now = Math.max(now, next.end());
                cpus += next.cpus();
            }
            cpus -= task.cpus();
            running.add(new Running(now + task.seconds(), task.cpus()));
            waited += now - task.submit();
        }
        return waited <= (double) WorkloadReplay.WAIT_SECONDS_MAX * tasks.size();
    }
}
