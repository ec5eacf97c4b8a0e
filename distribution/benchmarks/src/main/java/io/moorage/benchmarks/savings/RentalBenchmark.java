package io.moorage.benchmarks.savings;

import io.moorage.benchmarks.report.Report;
import io.moorage.replay.trace.Workload;
import java.util.List;

/** Compares a node pool with fixed machines, on the batch tasks of a workload. */
public final class RentalBenchmark {
    private RentalBenchmark() {}

    /** Replays once on the fixed machines, unless there are none, and once for each idle time. */
    public static void measure(Report report, Workload workload, List<Integer> idleSeconds, int fixedMachines) {
        double needed = neededHours(workload);
        report.put("tasks", workload.tasks().size());
        report.single("neededMachineHours", "requested by the tasks", needed, "machine-hours");
        if (fixedMachines > 0) {
            var title = "%d fixed machines".formatted(fixedMachines);
            report.say("Replaying on " + title);
            add(report, "fixed", title, new RentalReplay(workload).fixed(fixedMachines), needed);
        }
        for (int idle : idleSeconds) {
            var title = "pool with idleSeconds %d".formatted(idle);
            report.say("Replaying on a " + title);
            var result = new RentalReplay(workload).rented(idle);
            var field = "idle" + idle;
            add(report, field, title, result, needed);
            report.single(field + "PeakMachines", title + ": peak", result.peak(), "machines");
            report.single(field + "StartedMachines", title + ": started", result.started(), "machines");
        }
    }

    /** Returns the machine-hours that the tasks' CPU requests would fill without gaps. */
    static double neededHours(Workload workload) {
        double cpuSeconds = workload.tasks().stream()
                .mapToDouble(task -> task.cpus() * task.seconds())
                .sum();
        return cpuSeconds / Workload.MACHINE_CPUS / 3600;
    }

    private static void add(Report report, String field, String title, RentalReplay.Result result, double needed) {
        report.single(field + "MeanWaitSeconds", title + ": mean wait", result.meanWaitSeconds(), "s");
        report.single(field + "P99WaitSeconds", title + ": p99 wait", result.p99WaitSeconds(), "s");
        report.single(field + "MachineHours", title + ": billed", result.machineHours(), "machine-hours");
        report.single(
                field + "ExcessMachineHours", title + ": excess", result.machineHours() - needed, "machine-hours");
    }
}
