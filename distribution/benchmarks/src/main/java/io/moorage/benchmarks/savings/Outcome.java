package io.moorage.benchmarks.savings;

import io.moorage.replay.trace.Workload;
import java.util.List;

/**
 * The result of a replay in which all services ran and batch tasks stayed within the limit on waiting.
 *
 * @param waitSeconds the mean time from submission to completion, less the run time in the trace
 * @param slowedSeconds the part of the mean wait that is due to a lack of CPU
 * @param lostCpuHours the requested CPUs of evicted tasks, times their progress
 * @param serviceShortSeconds the time, summed over services, in which one got less CPU than it used in the trace
 * @param timeline the cluster's CPUs in each {@link Workload#STEP}
 */
record Outcome(
        int machines,
        double waitSeconds,
        double slowedSeconds,
        int evictions,
        int evictionsOfOneTaskMax,
        double lostCpuHours,
        double serviceShortSeconds,
        List<Cpus> timeline) {
    record Cpus(double requested, double usedByServices, double usedByBatch) {}
}
