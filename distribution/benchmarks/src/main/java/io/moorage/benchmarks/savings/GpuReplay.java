package io.moorage.benchmarks.savings;

import io.moorage.api.Resources;
import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.batch.model.JobLimits;
import io.moorage.replay.cluster.ReplayCluster;
import io.moorage.replay.cluster.ReplayScheduler;
import io.moorage.replay.cluster.TaskProgram;
import io.moorage.replay.cluster.Workloads;
import io.moorage.workload.format.Units;
import io.moorage.workload.launch.OfferDemand;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * Submits tasks that never end, one at a time, to the production master and batch scheduler. The next task is submitted only when the
 * last one runs, so nothing knows about future arrivals. A task that fits no machine is skipped.
 */
final class GpuReplay {
    /** Batch stores a limited number of jobs, so each scheduler takes only this many. */
    private static final int JOBS_PER_SCHEDULER = JobLimits.JOBS_MAX / 2;

    private static final Duration PLACEMENT_MAX = Duration.ofMinutes(10);

    private final ReplayCluster cluster;
    private final List<GpuMachine> machines;
    private final ArrayDeque<GpuTrace.Size> submitted = new ArrayDeque<>();

    GpuReplay(List<GpuTrace.Size> sizes, Optional<SnapshotAllocator> allocator) {
        cluster = new ReplayCluster(allocator);
        machines = sizes.stream().map(GpuMachine::new).toList();
        for (int i = 0; i < sizes.size(); i++) {
            var machine = machines.get(i);
            cluster.addAgent(sizes.get(i).resources(), task -> {
                machine.add(submitted.remove(), task.devices().getOrDefault(Resources.GPUS, ""));
                return new Endless();
            });
        }
    }

    long run(List<GpuTrace.Size> arrivals) {
        return run(arrivals, done -> {});
    }

    /**
     * Returns the allocated GPUs, in thousandths.
     *
     * @param progress receives the number of handled arrivals after each one
     */
    long run(List<GpuTrace.Size> arrivals, IntConsumer progress) {
        int done = 0;
        var schedulers = new ArrayList<ReplayScheduler>();
        var placed = new ArrayList<GpuTrace.Size>();
        for (var task : arrivals) {
            if (machines.stream().anyMatch(machine -> machine.fits(task))) {
                if (placed.size() % JOBS_PER_SCHEDULER == 0) {
                    schedulers.add(cluster.install(new BatchSchedulerFactory()));
                    pass(Duration.ofSeconds(1));
                }
                place(schedulers.getLast(), "t" + placed.size(), task);
                placed.add(task);
            }
            progress.accept(++done);
        }
        return GpuTrace.gpus(placed);
    }

    private void place(ReplayScheduler batch, String id, GpuTrace.Size task) {
        var job = Workloads.job(id)
                .put("array", 1)
                .put("cpus", task.cpus() / 1000.0)
                .put("mem", Units.size((double) task.mem()))
                .put("gpus", task.gpus() / 1000.0);
        submitted.add(task);
        batch.submit("batch", job);
        long deadline = cluster.clock().millis() + PLACEMENT_MAX.toMillis();
        cluster.runUntil(() -> submitted.isEmpty() || cluster.clock().millis() > deadline);
        if (!submitted.isEmpty()) {
            throw new IllegalStateException("Task %s fits a machine, but was not placed.".formatted(task));
        }
        pass(OfferDemand.REVIVE_EVERY_MIN);
    }

    private void pass(Duration time) {
        long until = cluster.clock().millis() + time.toMillis();
        cluster.clock().at(until, () -> {});
        cluster.runUntil(() -> cluster.clock().millis() >= until);
    }

    private record Endless() implements TaskProgram {
        @Override
        public double seconds() {
            return Double.POSITIVE_INFINITY;
        }

        @Override
        public double cpus() {
            return 0;
        }

        @Override
        public void ran(double elapsed, double progress) {}

        @Override
        public void exited(boolean finished) {
            throw new IllegalStateException("A task of the replay was stopped.");
        }
    }
}
