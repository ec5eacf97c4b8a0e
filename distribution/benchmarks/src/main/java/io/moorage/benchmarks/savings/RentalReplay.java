package io.moorage.benchmarks.savings;

import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.benchmarks.replay.ReplayClock;
import io.moorage.benchmarks.replay.ReplayCluster;
import io.moorage.benchmarks.replay.ReplayProvider;
import io.moorage.benchmarks.replay.TaskProgram;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.savings.Workload.BatchTask;
import io.moorage.cli.client.Json;
import io.moorage.pools.PoolsSchedulerFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** One replay of batch tasks, on either a node pool or fixed machines. */
final class RentalReplay {
    static final Duration BOOT = Duration.ofMinutes(2);

    private static final int MACHINES_MAX = 1_000;
    private static final int DISK_MIB = 1 << 20;
    /** The time in which the schedulers subscribe before the trace starts. */
    private static final long START_MILLIS = 10_000;

    private final Workload workload;
    private final ReplayCluster cluster = new ReplayCluster(Optional.empty());
    private final ReplayClock clock = cluster.clock();
    private final BatchClient batch = new BatchClient(cluster);
    private final Map<String, Run> runs = new HashMap<>();
    private final Figures waits = new Figures();
    private double waitSeconds;
    private int finished;

    /** A wait lasts from a task's submission to its start. */
    record Result(double meanWaitSeconds, double p99WaitSeconds, double machineHours, int peak, int started) {}

    RentalReplay(Workload workload) {
        this.workload = workload;
    }

    /** Bills until the last machine has been returned. */
    Result rented(int idleSeconds) {
        var provider = new ReplayProvider(cluster, BOOT, this::start);
        var pools = cluster.install(new PoolsSchedulerFactory());
        pools.rentFrom(provider);
        var pool = Json.object()
                .put("id", "replay")
                .put("provider", "replay")
                .put("max", MACHINES_MAX)
                .put("idleSeconds", idleSeconds);
        pool.putArray("types")
                .addObject()
                .put("name", "large")
                .put("pricePerHour", 1)
                .putObject("resources")
                .put("cpus", Workload.MACHINE_CPUS)
                .put("mem", Workload.MACHINE_MEM_MIB)
                .put("disk", DISK_MIB);
        clock.at(
                1000,
                () -> pools.post(SchedulerDescription.WORKLOADS_PATH + "/pool", pool, WorkloadReplay::requireSuccess));
        replay(() -> provider.machines() == 0);
        return result(provider.machineHours(), provider.peak(), provider.started());
    }

    /** Bills only the length of the trace, even if waiting tasks finish later. */
    Result fixed(int machines) {
        for (int i = 0; i < machines; i++) {
            cluster.addAgent(Resources.of(Workload.MACHINE_CPUS, Workload.MACHINE_MEM_MIB, DISK_MIB), this::start);
        }
        replay(() -> true);
        double seconds = workload.tasks().stream()
                .mapToDouble(task -> task.submit() + task.seconds())
                .max()
                .orElse(0);
        return result(machines * seconds / 3600, machines, machines);
    }

    private void replay(BooleanSupplier returned) {
        workload.tasks().forEach(task -> clock.at(START_MILLIS + Math.round(task.submit() * 1000), () -> arrive(task)));
        cluster.runUntil(() -> finished == workload.tasks().size() && returned.getAsBoolean());
    }

    private Result result(double machineHours, int peak, int started) {
        return new Result(
                waitSeconds / Math.max(1, finished), waits.quantile(0.99) / 1000, machineHours, peak, started);
    }

    private void arrive(BatchTask task) {
        // IDs rise, because batch starts jobs of one priority in the order of their IDs.
        var id = String.format(Locale.ROOT, "w%07d", runs.size());
        runs.put(id, new Run(task, clock.millis()));
        batch.submit(Json.object()
                .put("id", id)
                .put("command", "replay")
                .put("cpus", task.cpus())
                .put("mem", Workload.TASK_MEM_MIB)
                .put("array", 1)
                .put("forgetAfterSeconds", 1));
    }

    private TaskProgram start(TaskInfo task) {
        var run = Objects.requireNonNull(runs.get(task.name()), task.name());
        long waited = clock.millis() - run.submitMillis;
        waits.add(Duration.ofMillis(waited).toNanos());
        waitSeconds += waited / 1000.0;
        return run;
    }

    private final class Run implements TaskProgram {
        private final BatchTask task;
        private final long submitMillis;

        Run(BatchTask task, long submitMillis) {
            this.task = task;
            this.submitMillis = submitMillis;
        }

        @Override
        public double seconds() {
            return task.seconds();
        }

        @Override
        public double cpus() {
            return task.cpus();
        }

        @Override
        public void ran(double elapsed, double progress) {}

        @Override
        public void exited(boolean completed) {
            if (!completed) {
                throw new IllegalStateException("A task was killed, although no machine was interrupted: " + task);
            }
            finished++;
            batch.finished();
        }
    }
}
