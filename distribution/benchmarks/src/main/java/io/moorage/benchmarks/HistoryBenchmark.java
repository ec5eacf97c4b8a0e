package io.moorage.benchmarks;

import io.moorage.api.Role;
import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import io.moorage.master.taskhistory.HistoryConfig;
import io.moorage.master.taskhistory.HistoryEntry;
import io.moorage.master.taskhistory.TaskHistory;
import io.moorage.master.usage.UsageOwner;
import io.moorage.protocol.api.HistoryApi;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import io.moorage.protocol.api.TaskApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares a cluster with a large task history to one that keeps none. */
@Command(
        name = "history",
        description = "Measure the queries, heap and task rate of a master with a large task history.")
final class HistoryBenchmark extends BenchCommand {
    private static final String RESOURCES = "cpus:8;mem:1024";
    private static final int WORKLOADS = 1_000;
    private static final int ROLES = 50;
    private static final int BATCH_SIZE = 10_000;
    private static final int QUERIES = 100;

    @Option(names = "--history", paramLabel = "N", description = "tasks in the history (default: 1000000)")
    private int history = 1_000_000;

    @Option(names = "--tasks", paramLabel = "N", description = "short tasks per round (default: 3000)")
    private int tasks = 3_000;

    @Option(names = "--rounds", paramLabel = "N", description = "rounds per cluster (default: 9)")
    private int rounds = 9;

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        if (history < 2 * WORKLOADS || tasks < 1 || rounds < 1) {
            throw invalid(
                    "--history must be at least %d, and --tasks and --rounds at least 1.".formatted(2 * WORKLOADS));
        }
        try (var full = BenchCluster.in(Optional.empty(), invocation(), tls(report));
                var none = BenchCluster.in(Optional.empty(), invocation(), tls(report))) {
            var directory = full.data().resolve("master/history");
            fill(directory, report);
            report.single(
                    "diskMib",
                    "size of the history",
                    Files.size(directory.resolve("history.db")) / (double) (1 << 20),
                    "MiB");
            full.startWithResources(RESOURCES);
            none.startWithResources(RESOURCES, "--history-days=0");
            query(report, full, "workload", "a workload's last 50 tasks", number -> "workload=app" + (2 * number + 1));
            query(report, full, "large", "the same for half of all tasks", number -> "workload=array");
            query(
                    report,
                    full,
                    "failed",
                    "a role's last 50 failures",
                    number -> "failed=true&role=team" + (2 * number + 1) % ROLES);
            compareRates(report, full, none);
            report.single(
                    "heapGrowthMib",
                    "more live objects than without history",
                    full.up().liveObjectsMib().orElseThrow()
                            - none.up().liveObjectsMib().orElseThrow(),
                    "MiB");
        }
    }

    /** Spreads the tasks over 20 days. Half of them belong to one array, and the others to services. */
    private void fill(Path directory, Report report) throws IOException {
        var now = Instant.now();
        var random = new Random(1);
        try (var store = new TaskHistory(directory, () -> HistoryConfig.DEFAULT, () -> false, InstantSource.system())) {
            for (int from = 0; from < history; from += BATCH_SIZE) {
                int to = Math.min(history, from + BATCH_SIZE);
                store.add(IntStream.range(from, to)
                        .mapToObj(number -> task(
                                number,
                                now.minus(Duration.ofDays(20)
                                        .multipliedBy(history - number)
                                        .dividedBy(history)),
                                random))
                        .toList());
                report.progress("history", to, history);
            }
        }
    }

    private static HistoryEntry.Task task(int number, Instant end, Random random) {
        boolean service = number % 2 == 1;
        var workload = service ? "app" + number % WORKLOADS : "array";
        var role = "team" + (service ? number % ROLES : 0);
        boolean failed = random.nextInt(100) == 0;
        var start = end.minusSeconds(60);
        var run = new TaskRun(
                service
                        ? "%s.instance-%s._app.1".formatted(workload, new UUID(random.nextLong(), random.nextLong()))
                        : "array.%d.1.5f3a9c01".formatted(number),
                new UUID(1, 1) + "-F1",
                new HistoryApi.TaskWorkload(service ? "service" : "batch", workload, Optional.empty()),
                role,
                new UUID(1, 1) + "-A" + number % 200,
                "host" + number % 200,
                new HistoryApi.TaskRequest(
                        Map.of("cpus", 1.0, "mem", 128.0),
                        false,
                        Optional.of(start),
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()),
                start,
                Optional.of(start),
                Optional.of(new HistoryApi.TaskEnd(
                        end,
                        failed ? "failed" : "finished",
                        failed ? "TASK_FAILED" : "TASK_FINISHED",
                        Optional.of(failed ? 1 : 0),
                        Optional.empty(),
                        "Command exited with status " + (failed ? 1 : 0))),
                Optional.of(new TaskApi.MeasuredAmounts(0.7, 90)),
                Optional.empty());
        return new HistoryEntry.Task(new UsageOwner(role, "", List.of(new Role(role))), run, true, 1);
    }

    private static void query(
            Report report, BenchCluster cluster, String field, String title, IntFunction<String> filter)
            throws IOException {
        var master = cluster.master();
        var times = new Figures();
        for (int number = 0; number < QUERIES; number++) {
            long start = System.nanoTime();
            var response = master.get(HistoryApi.LIST_TASK_HISTORY.path() + "?limit=50&" + filter.apply(number));
            times.add(System.nanoTime() - start);
            if (!response.ok()
                    || (!field.equals("failed") && response.json().path("tasks").isEmpty())) {
                throw new IOException("The history lacks a workload: " + response.text());
            }
        }
        report.latency(field, title, times);
        report.put(field + "MaxMillis", times.quantile(1));
    }

    /** Alternates the order too, because the first run of a pair follows a pause. */
    private void compareRates(Report report, BenchCluster full, BenchCluster none)
            throws IOException, InterruptedException {
        var times = Map.of(full, new Figures(), none, new Figures());
        for (int round = 0; round <= rounds; round++) {
            for (var cluster : round % 2 == 0 ? List.of(full, none) : List.of(none, full)) {
                (round == 0 ? new Figures() : Objects.requireNonNull(times.get(cluster)))
                        .add(TasksBenchmark.run(cluster.master(), "round-" + round, tasks));
            }
            report.progress("rounds", round, rounds);
        }
        double with = tasks * 1e3 / Objects.requireNonNull(times.get(full)).quantile(0.5);
        double without = tasks * 1e3 / Objects.requireNonNull(times.get(none)).quantile(0.5);
        report.single("tasksPerSecond", "short tasks, median round", with, "1/s");
        report.single("tasksPerSecondWithout", "the same without history", without, "1/s");
    }
}
