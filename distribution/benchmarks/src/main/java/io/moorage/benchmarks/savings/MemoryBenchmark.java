package io.moorage.benchmarks.savings;

import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.benchmarks.report.Report;
import io.moorage.replay.trace.Workload;
import java.util.Optional;

/** The replay of one pool with reclaim, with generated memory use, so that spikes evict tasks. */
public final class MemoryBenchmark {
    /** A single replay continues beyond the waiting target, because its evictions are still of interest. */
    private static final int WAIT_SECONDS_MAX = 3600;

    private static final String TITLE = "generated memory use";

    private final Report report;
    private final Workload workload;
    private final Optional<SnapshotAllocator> allocator;

    public MemoryBenchmark(Report report, Workload withoutMemory, long seed, Optional<SnapshotAllocator> allocator) {
        this.report = report;
        this.allocator = allocator;
        workload = new MemoryGenerator(seed).addTo(withoutMemory);
    }

    /** Fills the report with the fewest machines. */
    public void measure() {
        int guess = MachineGuess.batch(workload, SavingsBenchmark.MACHINES_MAX)
                + MachineGuess.servicesWithReclaim(workload);
        add(new SavingsBenchmark(report, workload, allocator).fewest(TITLE, workload, true, guess));
    }

    /** Fills the report from one replay. */
    public void measureOn(int machines) {
        var outcome = new WorkloadReplay(workload, machines, allocator, true)
                .run(
                        WAIT_SECONDS_MAX,
                        progress -> report.say("%s on %d machines: %s".formatted(TITLE, machines, progress)));
        boolean enough = outcome.filter(known -> known.waitSeconds() <= WorkloadReplay.WAIT_SECONDS_MAX)
                .isPresent();
        report.put("memoryResult", enough ? "enough" : "too few");
        if (!enough) {
            report.single("memoryTooFewMachines", "With memory use: too few", machines, "machines");
        }
        outcome.ifPresent(this::add);
    }

    private void add(Outcome outcome) {
        report.single("memoryMachines", "With memory use", outcome.machines(), "machines");
        report.single("memoryWaitSeconds", "With memory use: mean batch wait", outcome.waitSeconds(), "s");
        report.single("memoryEvictions", "With memory use: evictions", outcome.evictions(), "tasks");
        report.single(
                "memoryEvictionsOfOneTaskMax",
                "With memory use: most evictions of one task",
                outcome.evictionsOfOneTaskMax(),
                "times");
        report.single("memoryLostCpuHours", "With memory use: lost work", outcome.lostCpuHours(), "CPU hours");
        report.put("batchCpuHours", workload.batchCpuHours());
    }
}
