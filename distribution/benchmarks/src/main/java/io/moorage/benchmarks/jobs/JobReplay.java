package io.moorage.benchmarks.jobs;

import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.batch.model.JobLimits;
import io.moorage.cli.client.FailedException;
import io.moorage.replay.cluster.ReplayClock;
import io.moorage.replay.cluster.ReplayCluster;
import io.moorage.replay.cluster.ReplayScheduler;
import io.moorage.replay.cluster.TaskProgram;
import io.moorage.replay.cluster.Workloads;
import io.moorage.replay.trace.JobList;
import io.moorage.replay.trace.JobList.Job;
import io.moorage.workload.format.Units;
import io.moorage.workload.gang.Gang;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * One replay of a job list through the master and the batch framework. Each job is a gang of one-CPU tasks with a time limit. If that
 * would exceed a limit of batch, the cluster is one agent and each job is one task.
 */
final class JobReplay {
    private static final int AGENT_CPUS = 64;
    private static final int TASK_MEM_MIB = 32;
    private static final long START_MILLIS = 10_000;
    /** A finished job is deleted after a second. Until then it counts towards the limit of stored jobs. */
    private static final long DELETED_AFTER_MILLIS = 2_000;

    /** The CPU use of a job is constant, so samples only cost time. */
    private static final Duration SAMPLE_INTERVAL = Duration.ofMinutes(30);

    private static final long STALLED_AFTER_MILLIS = 3_600_000;

    private final JobList list;
    private final int storedMax;
    private final boolean gangs;
    private final IntConsumer progress;
    private final ReplayCluster cluster;
    private final ReplayClock clock;
    private final ReplayScheduler batch;
    private final double[] starts;
    private final int[] exits;
    private int arrived;
    private int submitted;
    private int deleted;
    private int waitedAtClient;
    private int runningTasks;
    private long idleSinceMillis;

    /** @param progress receives the number of finished jobs */
    JobReplay(JobList list, Optional<SnapshotAllocator> allocator, IntConsumer progress) {
        this(list, allocator, progress, JobLimits.JOBS_MAX);
    }

    /** @param storedMax how many jobs the client lets batch store */
    JobReplay(JobList list, Optional<SnapshotAllocator> allocator, IntConsumer progress, int storedMax) {
        this.list = list;
        this.storedMax = storedMax;
        this.progress = progress;
        gangs = list.processors() <= JobLimits.CONCURRENCY_MAX
                && list.jobs().stream().allMatch(job -> job.processors() <= Gang.MEMBERS_MAX);
        starts = new double[list.jobs().size()];
        exits = new int[starts.length];
        cluster = new ReplayCluster(allocator, SAMPLE_INTERVAL);
        clock = cluster.clock();
        batch = cluster.install(new BatchSchedulerFactory());
    }

    /** Returns when the last task of each job started, in seconds of the list's time. */
    double[] starts() {
        int agentCpus = gangs ? AGENT_CPUS : list.processors();
        for (int left = list.processors(); left > 0; left -= agentCpus) {
            int cpus = Math.min(left, agentCpus);
            cluster.addAgent(
                    Resources.of(cpus, cpus * 1024.0, 1 << 20).with(Resources.PORTS, Value.Ranges.of(31_000, 32_000)),
                    task -> new Member(Integer.parseInt(task.name().substring(1))));
        }
        list.jobs().forEach(job -> clock.at(START_MILLIS + (job.submit() - firstSubmit()) * 1000, this::arrive));
        cluster.runUntil(() -> deleted == starts.length || stalled());
        if (deleted < starts.length) {
            throw failure("%d jobs waited for an hour while the cluster was empty.".formatted(arrived - deleted));
        }
        return starts;
    }

    /** Returns how many jobs could not be submitted on time, because batch was full. */
    int waitedAtClient() {
        return waitedAtClient;
    }

    private long firstSubmit() {
        return list.jobs().getFirst().submit();
    }

    private boolean stalled() {
        if (runningTasks > 0 || arrived == deleted) {
            idleSinceMillis = clock.millis();
        }
        return clock.millis() - idleSinceMillis > STALLED_AFTER_MILLIS;
    }

    private void arrive() {
        idleSinceMillis = arrived++ == deleted ? clock.millis() : idleSinceMillis;
        submit();
        waitedAtClient += submitted < arrived ? 1 : 0;
    }

    /** Batch stores a limited number of jobs, so the rest of a long queue waits at the client. */
    private void submit() {
        for (; submitted < arrived && submitted - deleted < storedMax; submitted++) {
            var job = list.jobs().get(submitted);
            var definition = Workloads.job(String.format(Locale.ROOT, "j%08d", submitted))
                    .put("gang", gangs)
                    .put("array", tasks(job))
                    .put("cpus", job.processors() / tasks(job))
                    .put("mem", Units.size(TASK_MEM_MIB))
                    // The limit counts from the launch, which precedes the start.
                    .put("timeout", Units.seconds((double) (job.limit() + 1)))
                    .put("forgetAfter", "1s");
            batch.submit("batch", definition);
        }
    }

    private int tasks(Job job) {
        return gangs ? job.processors() : 1;
    }

    private static FailedException failure(String cause) {
        return FailedException.refused("Cannot replay the jobs.", cause, "Report this as a bug, with the trace.");
    }

    private final class Member implements TaskProgram {
        private final int index;
        private final Job job;

        Member(int index) {
            this.index = index;
            job = list.jobs().get(index);
            starts[index] = firstSubmit() + (clock.millis() - START_MILLIS) / 1000.0;
            runningTasks++;
        }

        @Override
        public double seconds() {
            return (double) job.seconds();
        }

        @Override
        public double cpus() {
            return (double) job.processors() / tasks(job);
        }

        @Override
        public void ran(double elapsed, double done) {}

        @Override
        public void exited(boolean finished) {
            if (!finished) {
                throw failure("A task of job %d was killed.".formatted(index + 1));
            }
            runningTasks--;
            if (++exits[index] == tasks(job)) {
                clock.at(clock.millis() + DELETED_AFTER_MILLIS, () -> {
                    progress.accept(++deleted);
                    submit();
                });
            }
        }
    }
}
