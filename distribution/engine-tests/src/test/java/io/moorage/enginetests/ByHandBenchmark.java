package io.moorage.enginetests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares each engine on Moorage with the same commands, files and readiness checks started from a shell. The default
 * of one pair only checks that the benchmark works.
 */
@Tag("engines")
@Tag("root")
class ByHandBenchmark {
    private static final int PAIRS = Integer.parseInt(System.getenv().getOrDefault("ENGINE_BENCH_PAIRS", "1"));

    private record Work(Example example, String client, String command, String result) {}

    private record Times(double ready, double job) {}

    /** The environment of each task in the last run on Moorage. */
    private final List<Map<String, String>> tasks = new ArrayList<>();

    @Test
    void ray() throws Exception {
        compare(new Work(
                Example.of("ray")
                        .with("{'env': {'RAY_AUTH_MODE': 'disabled'}}")
                        .with("{'components': {'worker': {'scale': {'min': 1, 'max': 1}}}}"),
                "head",
                RayTest.SQUARES + " 1000 .",
                "sum=332833500"));
    }

    @Test
    void flink() throws Exception {
        // The processes that are started by hand have no token for high availability.
        compare(new Work(
                Example.of("flink").with("{'highAvailability': false}"),
                "jobmanager",
                FlinkTest.RUNNING_SUM + " 1000000",
                "sum=500000500000"));
    }

    @Test
    void hadoop() throws Exception {
        compare(new Work(
                Example.of("hadoop"),
                "resourcemanager",
                HadoopTest.PUT_WORDS + "; " + HadoopTest.WORD_COUNT,
                HadoopTest.COUNTS));
    }

    private void compare(Work work) throws Exception {
        var managed = new ArrayList<Times>();
        var manual = new ArrayList<Times>();
        try (var host = OfflineHost.with(work.example())) {
            for (int run = 0; run < 2 * PAIRS; run++) {
                // The sides take turns at going first.
                if (run % 4 == 0 || run % 4 == 3) {
                    managed.add(onMoorage(host, work));
                } else {
                    manual.add(byHand(host, work));
                }
                host.await("the engine to exit", () -> host.foreignProcesses().isEmpty());
            }
        }
        var table = row(work.example().id() + " | Ready", managed, manual, Times::ready)
                + row(work.example().id() + " | Job", managed, manual, Times::job);
        System.out.print(table);
        Files.writeString(Path.of("target/by-hand-" + work.example().id() + ".md"), table);
    }

    private Times onMoorage(OfflineHost host, Work work) throws Exception {
        var definition = work.example().with("{'env': {'ENGINE_CACHE': '%s'}}".formatted(Shell.CACHE));
        definition.json().remove("passEnv");
        var cluster = new Deployment(host, definition.id());
        long start = System.nanoTime();
        host.shell.run("curl -fsS --noproxy '*' -X PUT -H 'Content-Type: application/json' -d @%s %s"
                .formatted(definition.write(host.shell.home()), OfflineHost.CLUSTERS));
        host.await("a ready cluster", cluster::ready);
        double ready = secondsSince(start);
        tasks.clear();
        cluster.tasks("").forEach(task -> tasks.add(cluster.environment(task)));
        var times = new Times(ready, job(host, work, tasks));
        host.shell.run("moor rm --purge --yes " + cluster.id());
        return times;
    }

    private Times byHand(OfflineHost host, Work work) throws Exception {
        var copies = new ArrayList<Map<String, String>>();
        for (var task : tasks) {
            var directory = Files.createTempDirectory(host.shell.home(), "by-hand");
            host.shell
                    .start(
                            "tar -C $MESOS_SANDBOX --anchored --exclude=./tmp --exclude=./data --exclude=./logs --exclude=./ray --exclude=./watch -c . | tar -C %s -x"
                                    .formatted(directory),
                            task)
                    .expect(0);
            copies.add(new HashMap<>(task));
            copies.getLast().put("MESOS_SANDBOX", directory.toString());
            copies.getLast().remove("MOORAGE_TASK_TOKEN");
        }
        long start = System.nanoTime();
        var checks = new ArrayList<Shell.Job>();
        for (var task : copies) {
            host.shell.start("cd $MESOS_SANDBOX; exec setsid sh -e .engine/command", task);
            checks.add(host.shell.start("cd $MESOS_SANDBOX; until sh -e .engine/ready; do sleep 0.5; done", task));
        }
        for (var check : checks) {
            check.expect(0);
        }
        var times = new Times(secondsSince(start), job(host, work, copies));
        host.killForeignProcesses();
        return times;
    }

    private static double job(OfflineHost host, Work work, List<Map<String, String>> environments) throws Exception {
        var client = environments.stream()
                .filter(task -> task.get("COMPONENT").equals(work.client()))
                .findFirst()
                .orElseThrow();
        long start = System.nanoTime();
        assertThat(host.shell
                        .start("cd $MESOS_SANDBOX; " + work.command(), client)
                        .expect(0))
                .contains(work.result());
        return secondsSince(start);
    }

    /** Returns a table row with the median on Moorage and by hand, and the median and range of their ratio. */
    private static String row(String title, List<Times> managed, List<Times> manual, Function<Times, Double> figure) {
        var ratios = IntStream.range(0, PAIRS)
                .mapToObj(i -> figure.apply(managed.get(i)) / figure.apply(manual.get(i)))
                .toList();
        return String.format(
                Locale.ROOT,
                "| %s | %.1f s | %.1f s | %.2f (%.2f to %.2f) |%n",
                title,
                median(managed.stream().map(figure)),
                median(manual.stream().map(figure)),
                median(ratios.stream()),
                Collections.min(ratios),
                Collections.max(ratios));
    }

    private static double median(Stream<Double> values) {
        var sorted = values.sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    private static double secondsSince(long start) {
        return (System.nanoTime() - start) / 1e9;
    }
}
