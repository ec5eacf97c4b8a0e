package io.moorage.benchmarks.savings;

import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.FailedException;
import io.moorage.replay.rehearsal.FewestAgents;
import io.moorage.replay.trace.Workload;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The search for the fewest machines in separate clusters, in one pool, and in one pool with reclaim. */
public final class SavingsBenchmark {
    public static final int MACHINES_MAX = 2_000;

    private final Report report;
    private final Workload workload;
    private final Optional<SnapshotAllocator> allocator;

    public SavingsBenchmark(Report report, Workload workload, Optional<SnapshotAllocator> allocator) {
        this.report = report;
        this.workload = workload;
        this.allocator = allocator;
    }

    /** Fills the report, and returns a plot as SVG. */
    public String measure() {
        var services = fewest("services", workload.onlyServices(), false, workload.serviceMachinesMin());
        int batchGuess = MachineGuess.batch(workload, MACHINES_MAX);
        int reclaimGuess = Math.max(services.machines(), batchGuess + MachineGuess.servicesWithReclaim(workload));
        var outcomes = inParallel(List.of(
                () -> fewest("batch", workload.onlyBatch(), false, batchGuess),
                () -> fewest("one pool", workload, false, services.machines() + batchGuess),
                () -> fewest("one pool with reclaim", workload, true, reclaimGuess)));
        var batch = outcomes.get(0);
        var pool = outcomes.get(1);
        var reclaim = outcomes.get(2);
        int separate = services.machines() + batch.machines();

        report.put("services", workload.services().size());
        report.put("batchTasks", workload.tasks().size());
        report.put("serviceMachines", services.machines());
        report.put("batchMachines", batch.machines());
        arrangement("separate", "Separate clusters", separate, batch);
        arrangement("pool", "One pool", pool.machines(), pool);
        withReclaim(reclaim);
        report.single("savedPercent", "Machines saved", 100.0 * (separate - reclaim.machines()) / separate, "%");
        return SavingsPlot.of(separate, pool.machines(), reclaim);
    }

    /** Fills the report from one replay of the pool with reclaim. */
    public void measureOn(int machines) {
        report.put("services", workload.services().size());
        report.put("batchTasks", workload.tasks().size());
        var outcome = replay("one pool with reclaim", workload, true, machines);
        report.put("reclaimResult", outcome.isPresent() ? "enough" : "too few");
        outcome.ifPresentOrElse(
                this::withReclaim,
                () -> report.single("reclaimTooFewMachines", "With reclaim: too few", machines, "machines"));
    }

    private void withReclaim(Outcome reclaim) {
        arrangement("reclaim", "With reclaim", reclaim.machines(), reclaim);
        report.single("reclaimSlowedSeconds", "With reclaim: wait due to lack of CPU", reclaim.slowedSeconds(), "s");
        report.single("evictions", "With reclaim: evictions", reclaim.evictions(), "tasks");
        report.single("lostCpuHours", "With reclaim: lost work", reclaim.lostCpuHours(), "CPU hours");
        report.put("batchCpuHours", workload.batchCpuHours());
        report.single("serviceShortSeconds", "With reclaim: services lacked CPU", reclaim.serviceShortSeconds(), "s");
    }

    private static List<Outcome> inParallel(List<Supplier<Outcome>> searches) {
        return searches.parallelStream().map(Supplier::get).toList();
    }

    private void arrangement(String field, String title, int machines, Outcome outcome) {
        report.single(field + "Machines", title, machines, "machines");
        report.single(field + "WaitSeconds", title + ": mean batch wait", outcome.waitSeconds(), "s");
    }

    Outcome fewest(String title, Workload part, boolean reclaim, int guess) {
        return FewestAgents.search(guess, MACHINES_MAX, machines -> replay(title, part, reclaim, machines))
                .orElseThrow(() -> FailedException.refused(
                        "Cannot find the fewest machines for %s.".formatted(title),
                        "The limit of %d machines is not enough.".formatted(MACHINES_MAX),
                        "Use a part of the traces."));
    }

    private Optional<Outcome> replay(String title, Workload part, boolean reclaim, int machines) {
        var outcome = new WorkloadReplay(part, machines, allocator, reclaim)
                .run(
                        WorkloadReplay.WAIT_SECONDS_MAX,
                        progress -> report.say("%s on %d machines: %s".formatted(title, machines, progress)));
        var result =
                outcome.map(met -> part.tasks().isEmpty() ? "enough" : "mean wait %.0f s".formatted(met.waitSeconds()));
        report.say("%s on %d machines: %s".formatted(title, machines, result.orElse("too few")));
        return outcome;
    }
}
