package io.moorage.benchmarks.savings;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.plugin.reclaim.PeakEstimator;
import io.moorage.plugin.reclaim.PressureController;
import io.moorage.replay.cluster.BatchClient;
import io.moorage.replay.cluster.ReplayClock;
import io.moorage.replay.cluster.ReplayCluster;
import io.moorage.replay.cluster.ReplayScheduler;
import io.moorage.replay.cluster.TaskProgram;
import io.moorage.replay.cluster.Workloads;
import io.moorage.replay.trace.Workload;
import io.moorage.replay.trace.Workload.BatchTask;
import io.moorage.replay.trace.Workload.Service;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.workload.format.Units;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** One replay of a workload on a fixed number of machines, through the bundled service and batch frameworks. */
final class WorkloadReplay {
    static final int WAIT_SECONDS_MAX = 300;

    /** The time in which services are deployed before the trace starts. */
    private static final long START_MILLIS = Workload.STEP.toMillis();

    private final Workload workload;
    private final int machines;
    private final boolean reclaim;
    private final ReplayCluster cluster;
    private final ReplayClock clock;
    private final ReplayScheduler services;
    private final BatchClient batch;
    private final Map<String, Supplier<TaskProgram>> programs = new HashMap<>();
    private final Set<BatchRun> unfinished = new LinkedHashSet<>();
    private final List<Outcome.Cpus> timeline = new ArrayList<>();
    private int servicesRunning;
    private int finished;
    private int evictions;
    private int evictionsOfOneTaskMax;
    private double waitSeconds;
    private double slowedSeconds;
    private double lostCpuSeconds;
    private double serviceShortSeconds;
    private double requestedCpuSeconds;
    private double serviceCpuSeconds;
    private double batchCpuSeconds;
    private boolean missed;

    /** @param reclaim whether agents reclaim resources and batch tasks are revocable */
    WorkloadReplay(Workload workload, int machines, Optional<SnapshotAllocator> allocator, boolean reclaim) {
        this.workload = workload;
        this.machines = machines;
        this.reclaim = reclaim;
        cluster = new ReplayCluster(allocator);
        clock = cluster.clock();
        services = cluster.install(new ServiceSchedulerFactory());
        batch = new BatchClient(cluster);
    }

    Optional<Outcome> run() {
        return run(WAIT_SECONDS_MAX, progress -> {});
    }

    /**
     * Returns empty as soon as a service does not run or the mean wait is certain to exceed the limit.
     *
     * @param progress receives a description after each simulated day
     */
    Optional<Outcome> run(int waitSecondsMax, Consumer<String> progress) {
        clock.every(
                Duration.ofDays(1),
                () -> progress.accept("day %d, %d of %d tasks finished"
                        .formatted(
                                Duration.ofMillis(clock.millis()).toDays(),
                                finished,
                                workload.tasks().size())));
        var machine = Resources.of(Workload.MACHINE_CPUS, Workload.MACHINE_MEM_MIB, 1 << 20)
                .with(Resources.PORTS, Value.Ranges.of(31_000, 32_000));
        for (int i = 0; i < machines; i++) {
            var agent = cluster.addAgent(
                    machine,
                    task -> Objects.requireNonNull(programs.get(task.name()), task.name())
                            .get());
            if (reclaim) {
                // Not earlier, or the estimator would see the first step before it happens.
                clock.at(START_MILLIS + 1, () -> agent.reclaim(new PeakEstimator(), new PressureController()));
            }
        }
        clock.at(1000, () -> workload.services().forEach(this::deploy));
        workload.tasks().forEach(task -> clock.at(START_MILLIS + Math.round(task.submit() * 1000), () -> arrive(task)));
        // A millisecond later, the agents have accounted for the whole step.
        clock.every(Workload.STEP, () -> clock.at(clock.millis() + 1, () -> endStep(waitSecondsMax)));
        cluster.runUntil(() -> missed
                || (clock.millis() > START_MILLIS + 1
                        && finished == workload.tasks().size()));
        int tasks = Math.max(1, finished);
        return missed || waitSeconds / tasks > waitSecondsMax
                ? Optional.empty()
                : Optional.of(new Outcome(
                        machines,
                        waitSeconds / tasks,
                        slowedSeconds / tasks,
                        evictions,
                        evictionsOfOneTaskMax,
                        lostCpuSeconds / 3600,
                        serviceShortSeconds,
                        List.copyOf(timeline)));
    }

    private void deploy(Service service) {
        services.submit(
                "service",
                definition(Workloads::service, service.cpus(), service.memMib(), () -> new ServiceRun(service)));
    }

    private void arrive(BatchTask task) {
        var run = new BatchRun(task);
        unfinished.add(run);
        var job = definition(Workloads::job, task.cpus(), task.memMib(), () -> run)
                .put("array", 1)
                .put("forgetAfter", "1s");
        batch.submit(reclaim ? job.put("revocable", true) : job);
    }

    /** IDs rise, because batch starts jobs of one priority in the order of their IDs. */
    private ObjectNode definition(
            Function<String, ObjectNode> kind, double cpus, double memMib, Supplier<TaskProgram> program) {
        var id = String.format(Locale.ROOT, "w%07d", programs.size());
        programs.put(id, program);
        return kind.apply(id).put("cpus", cpus).put("mem", Units.size(memMib));
    }

    private void endStep(int waitSecondsMax) {
        double step = Workload.STEP.toSeconds();
        if (clock.millis() > START_MILLIS + 1) {
            timeline.add(
                    new Outcome.Cpus(requestedCpuSeconds / step, serviceCpuSeconds / step, batchCpuSeconds / step));
        }
        requestedCpuSeconds = 0;
        serviceCpuSeconds = 0;
        batchCpuSeconds = 0;
        double waited =
                waitSeconds + unfinished.stream().mapToDouble(BatchRun::waited).sum();
        missed = servicesRunning < workload.services().size()
                || waited > (double) waitSecondsMax * workload.tasks().size();
    }

    private final class ServiceRun implements TaskProgram {
        private final Service service;
        private double cpus;

        ServiceRun(Service service) {
            this.service = service;
            servicesRunning++;
        }

        @Override
        public double seconds() {
            return Double.POSITIVE_INFINITY;
        }

        @Override
        public double cpus() {
            cpus = service.usedCpusAt(Math.max(0, clock.millis() - START_MILLIS));
            return cpus;
        }

        @Override
        public OptionalDouble memMib() {
            return OptionalDouble.of(service.usedMemMibAt(Math.max(0, clock.millis() - START_MILLIS)));
        }

        @Override
        public void ran(double elapsed, double progress) {
            serviceShortSeconds += progress < elapsed ? elapsed : 0;
            serviceCpuSeconds += progress * cpus;
            requestedCpuSeconds += elapsed * service.cpus();
        }

        @Override
        public void exited(boolean completed) {
            servicesRunning--;
        }
    }

    private final class BatchRun implements TaskProgram {
        private final BatchTask task;
        private final long submitMillis = clock.millis();
        private double done;
        private int ownEvictions;

        BatchRun(BatchTask task) {
            this.task = task;
        }

        /** Returns the wait so far, which includes slow running and lost work, and can only grow. */
        double waited() {
            return (clock.millis() - submitMillis) / 1000.0 - done;
        }

        @Override
        public double seconds() {
            return task.seconds();
        }

        @Override
        public double cpus() {
            return task.usedCpus();
        }

        @Override
        public OptionalDouble memMib() {
            return OptionalDouble.of(task.usedMemMib());
        }

        @Override
        public void ran(double elapsed, double progress) {
            done += progress;
            slowedSeconds += elapsed - progress;
            batchCpuSeconds += progress * task.usedCpus();
            requestedCpuSeconds += elapsed * task.cpus();
        }

        @Override
        public void exited(boolean completed) {
            if (completed) {
                waitSeconds += waited();
                unfinished.remove(this);
                finished++;
                batch.finished();
            } else {
                evictions++;
                ownEvictions++;
                evictionsOfOneTaskMax = Math.max(evictionsOfOneTaskMax, ownEvictions);
                lostCpuSeconds += done * task.cpus();
                done = 0;
            }
        }
    }
}
