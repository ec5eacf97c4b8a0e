package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.cluster.Jobs;
import io.moorage.benchmarks.report.CpuBreakdown;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.tasks.TaskPeers;
import io.moorage.cli.client.MasterClient;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Runs arrays of {@code sh -c true} as batch jobs, alternating with the peers. */
@Command(name = "tasks", description = "Measure short batch tasks per second, compared with HyperQueue and xargs.")
final class TasksBenchmark implements Callable<Integer> {
    private static final String JOBS = "/moorage/v1/batch";
    private static final int WARM_UP_TASKS_MAX = 1_000;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    @ParentCommand
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private BenchVerb parent;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Option(names = "--tasks", paramLabel = "N", description = "tasks per round (default: 5000)")
    private int tasks = 5_000;

    @Option(names = "--rounds", paramLabel = "N", description = "number of rounds (default: 3)")
    private int rounds = 3;

    @Option(names = "--slots", paramLabel = "N", description = "tasks at a time in Moorage and HyperQueue (default: 8)")
    private int slots = 8;

    @Option(names = "--no-peers", description = "measure only Moorage")
    private boolean noPeers;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (tasks < 1 || rounds < 1 || slots < 1) {
            throw new ParameterException(spec.commandLine(), "--tasks, --rounds and --slots must be at least 1.");
        }
        var invocation = parent.invocation();
        var report = new Report(invocation, "tasks");
        report.put("tasks", tasks);
        report.put("slots", slots);
        try (var cluster = BenchCluster.in(Optional.empty(), invocation, parent.tls(report))) {
            Optional<TaskPeers> peers = noPeers
                    ? Optional.empty()
                    : Optional.of(TaskPeers.install(invocation.moorHome().resolve("peers"), cluster.folder(), report));
            cluster.startWithResources("cpus:%d;mem:%d".formatted(slots, 128L * slots));
            run(cluster.master(), "warm-up", Math.min(tasks, WARM_UP_TASKS_MAX));
            measure(cluster, peers, report);
        }
        report.print();
        return CommandLine.ExitCode.OK;
    }

    private void measure(BenchCluster cluster, Optional<TaskPeers> peers, Report report)
            throws IOException, InterruptedException {
        var moorage = new Figures();
        var reused = new Figures();
        var hyperQueue = new Figures();
        var xargs = new Figures();
        var cpu = new EnumMap<CpuBreakdown.Part, Long>(CpuBreakdown.Part.class);
        for (int round = 1; round <= rounds; round++) {
            cpu(cluster).forEach((part, micros) -> cpu.merge(part, -micros, Long::sum));
            moorage.add(run(cluster.master(), "round-" + round, tasks));
            cpu(cluster).forEach((part, micros) -> cpu.merge(part, micros, Long::sum));
            reused.add(run(cluster.master(), "reuse-" + round, tasks, true));
            if (peers.isPresent()) {
                hyperQueue.add(peers.get().hyperQueue(tasks, slots));
                xargs.add(peers.get().xargs(tasks));
            }
            report.progress("rounds", round, rounds);
        }
        report.single("tasksPerSecond", "Moorage, median round", rate(moorage), "1/s");
        report.single("reuseTasksPerSecond", "Moorage with reuse", rate(reused), "1/s");
        if (peers.isPresent()) {
            report.single("hyperQueueTasksPerSecond", "HyperQueue", rate(hyperQueue), "1/s");
            report.single("xargsTasksPerSecond", "xargs -P4", rate(xargs), "1/s");
        }
        cpu.forEach((part, micros) -> report.single(
                part.name().toLowerCase(Locale.ROOT) + "CpuMicros",
                "CPU per task: " + part.title,
                (double) micros / rounds / tasks,
                "µs"));
    }

    private double rate(Figures times) {
        return tasks * 1e3 / times.quantile(0.5);
    }

    private static Map<CpuBreakdown.Part, Long> cpu(BenchCluster cluster) throws IOException {
        return CpuBreakdown.read(cluster.up().pid(), cluster.keeper().pid());
    }

    /** Returns the nanoseconds from submission until the job has succeeded. */
    static long run(MasterClient master, String id, int count) throws IOException, InterruptedException {
        return run(master, id, count, false);
    }

    private static long run(MasterClient master, String id, int count, boolean reuse)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        var response =
                master.put(Jobs.SUBMIT, Jobs.of(id, "true").put("array", count).put("reuse", reuse));
        while (true) {
            var job = response.orFail("Cannot run the benchmark's job.", "Check the options.")
                    .json();
            if (job.path("state").asText().equals("succeeded")) {
                return System.nanoTime() - start;
            }
            if (job.path("failed").asInt() > 0) {
                throw new IOException("A benchmark task failed: " + job);
            }
            Thread.sleep(POLL_INTERVAL);
            response = master.get(JOBS + "/" + id);
        }
    }
}
