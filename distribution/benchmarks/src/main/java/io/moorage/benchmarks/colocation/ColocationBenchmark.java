package io.moorage.benchmarks.colocation;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.benchmarks.cluster.Apps;
import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.cluster.Jobs;
import io.moorage.benchmarks.colocation.Window.Pair;
import io.moorage.benchmarks.colocation.Window.Step;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.ProcessFigures;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.FailedException;
import io.moorage.server.agent.RuntimeChoice;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.ToDoubleFunction;

/** Loads a service that requests every CPU, alternately alone and beside a revocable batch job. */
public final class ColocationBenchmark {
    private static final String JOBS = "/moorage/v1/batch";
    private static final Duration WAIT_MAX = Duration.ofMinutes(3);
    private static final int CALIBRATION_SECONDS = 10;

    /**
     * The settings of a run.
     *
     * @param seconds the length of each half of a pair
     * @param batchCpus the request of one batch task, which may use more
     */
    public record Config(int pairs, int seconds, int warmUpSeconds, String batchCommand, double batchCpus) {}

    private final BenchCluster cluster;
    private final Report report;
    private final Config config;
    private final int cpus = Runtime.getRuntime().availableProcessors();
    private long servicePid;
    private long keeperPid;
    private int port;
    private long kibPerRequest = 100;

    public ColocationBenchmark(BenchCluster cluster, Report report, Config config) {
        this.cluster = cluster;
        this.report = report;
        this.config = config;
    }

    public List<Pair> measure() throws IOException, InterruptedException {
        cluster.start(RuntimeChoice.process);
        startService();
        warmUp();
        var pairs = new ArrayList<Pair>();
        for (int number = 1; number <= config.pairs(); number++) {
            var pair = measurePair(number);
            pairs.add(pair);
            report.say("Pair %d of %d: p99 %.1f ms alone, %.1f ms colocated, %.0f%% busy"
                    .formatted(
                            number,
                            config.pairs(),
                            pair.alone().p99Millis(),
                            pair.colocated().p99Millis(),
                            100 * pair.colocated().busy()));
        }
        summarize(pairs);
        return pairs;
    }

    private void startService() throws IOException, InterruptedException {
        var address = cluster.folder().resolve("service.address");
        Files.deleteIfExists(address);
        var classes = HashService.class.getProtectionDomain().getCodeSource().getLocation();
        var app = Apps.process(0, "").put("cpus", cpus).put("mem", "512MiB");
        app.putArray("command")
                .add(Path.of(System.getProperty("java.home"), "bin", "java").toString())
                .add("-Xmx128m")
                .add("-XX:+UseSerialGC")
                .add("-cp")
                .add(Path.of(URI.create(classes.toString())).toString())
                .add(HashService.class.getName())
                .add(address.toString());
        new Apps(cluster.master()).create(app);
        await("The service did not start.", () -> Files.exists(address));
        var words = Files.readString(address).split(" ", -1);
        servicePid = Long.parseLong(words[0]);
        port = Integer.parseInt(words[1]);
        keeperPid = cluster.keeper().pid();
    }

    /** Scales the work of a request to this host's speed, while the agent observes the service. */
    private void warmUp() throws IOException, InterruptedException {
        int rounds = Math.ceilDiv(config.warmUpSeconds(), CALIBRATION_SECONDS);
        for (int round = 1; round <= rounds; round++) {
            var window = load(CALIBRATION_SECONDS, -round);
            double cost = window.sum(Step::service) / window.latencies().count();
            double factor = Math.clamp(OpenLoad.REQUEST_SECONDS / cost, 0.25, 4);
            kibPerRequest = Math.max(1, Math.round(kibPerRequest * factor));
            report.progress("Warm-up", round, rounds);
        }
    }

    private Pair measurePair(int number) throws IOException, InterruptedException {
        var alone = load(config.seconds(), number);
        var id = "colocation-" + number;
        var job = Jobs.of(id, config.batchCommand())
                .put("array", 2 * cpus)
                .put("cpus", config.batchCpus())
                .put("mem", "32MiB")
                .put("revocable", true);
        cluster.master().put(Jobs.SUBMIT, job).orFail("Cannot submit the benchmark's job.", "Check the options.");
        await(
                "No revocable task started. Reclaim needs cgroups, and so usually root.",
                () -> !batchProcesses().isEmpty());
        var colocated = load(config.seconds(), number);
        int evictions = job(id).path("evictions").asInt();
        cluster.moor("rm", id);
        await("The revocable tasks did not stop.", () -> batchProcesses().isEmpty());
        return new Pair(alone, colocated, evictions);
    }

    private JsonNode job(String id) {
        return cluster.master()
                .get(JOBS + "/" + id)
                .orFail("Cannot read the benchmark's job.", "Run the benchmark again.")
                .json();
    }

    private Window load(int seconds, long seed) throws IOException, InterruptedException {
        var load = new OpenLoad(port, "/" + kibPerRequest, cpus, OpenLoad.arrivals(cpus, seconds, seed));
        var steps = new ArrayList<Step>();
        var batchSeconds = new HashMap<Long, Double>();
        TimeUnit.NANOSECONDS.sleep(load.startNanos() - System.nanoTime());
        var before = totals(batchSeconds);
        for (int second = 1; second <= seconds; second++) {
            TimeUnit.NANOSECONDS.sleep(load.startNanos() + TimeUnit.SECONDS.toNanos(second) - System.nanoTime());
            var now = totals(batchSeconds);
            steps.add(new Step(
                    now.seconds() - before.seconds(),
                    now.service() - before.service(),
                    now.batch() - before.batch(),
                    now.generator() - before.generator()));
            before = now;
        }
        return new Window(cpus, load.await(), steps);
    }

    /** The map keeps the last CPU time of processes that have exited. */
    private Step totals(Map<Long, Double> batchSeconds) {
        batchProcesses().forEach(pid -> batchSeconds.merge(pid, new ProcessFigures(pid).cpuSeconds(), Math::max));
        return new Step(
                System.nanoTime() / 1e9,
                new ProcessFigures(servicePid).cpuSeconds(),
                batchSeconds.values().stream().mapToDouble(Double::doubleValue).sum(),
                ProcessFigures.ofThis().cpuSeconds());
    }

    private List<Long> batchProcesses() {
        return ProcessHandle.of(keeperPid).stream()
                .flatMap(ProcessHandle::descendants)
                .map(ProcessHandle::pid)
                .filter(pid -> pid != servicePid)
                .toList();
    }

    private void summarize(List<Pair> pairs) {
        var alone = new Figures();
        var colocated = new Figures();
        for (int i = 0; i < pairs.size(); i++) {
            var pair = pairs.get(i);
            alone.addAll(pair.alone().latencies());
            colocated.addAll(pair.colocated().latencies());
            report.single("pair%dP99Ratio".formatted(i + 1), "p99 ratio, pair " + (i + 1), pair.p99Ratio(), "x");
            report.put(
                    "pair%dBusyPercent".formatted(i + 1), 100 * pair.colocated().busy());
        }
        report.single("p99Ratio", "p99 ratio, median", median(pairs, Pair::p99Ratio), "x");
        report.latency("alone", "service alone", alone);
        report.latency("colocated", "service colocated", colocated);
        report.single(
                "aloneBusyPercent",
                "CPU used by tasks, alone",
                100 * median(pairs, pair -> pair.alone().busy()),
                "%");
        report.single(
                "busyPercent",
                "CPU used by tasks, colocated",
                100 * median(pairs, pair -> pair.colocated().busy()),
                "%");
        report.single(
                "generatorPercent",
                "CPU used by the load generator",
                100 * median(pairs, pair -> pair.colocated().share(Step::generator)),
                "%");
        report.single(
                "evictions",
                "evictions",
                pairs.stream().mapToInt(Pair::evictions).sum(),
                "tasks");
    }

    static double median(List<Pair> pairs, ToDoubleFunction<Pair> figure) {
        var sorted = pairs.stream().mapToDouble(figure).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private static void await(String failure, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + WAIT_MAX.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw FailedException.refused(
                        "The benchmark has stalled.", failure, "Use --data DIR to keep the logs.");
            }
            Thread.sleep(200);
        }
    }
}
