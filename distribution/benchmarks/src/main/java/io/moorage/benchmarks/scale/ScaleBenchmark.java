package io.moorage.benchmarks.scale;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.MasterMetrics;
import io.moorage.benchmarks.report.ProcessFigures;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Fills a cluster of simulated agents with tasks, and then measures the cases that were asked for. */
public final class ScaleBenchmark {
    /** A wait fails when its counter has not changed for this long. */
    private static final Duration STALL = Duration.ofSeconds(90);

    private static final Duration IDLE_WINDOW = Duration.ofSeconds(30);
    private static final int CONNECTING_MAX = 64;
    private static final int SAMPLES = 10;
    private static final int UPDATED_MAX = 100_000;

    public enum Case {
        /** Commands, console pages and one more service. */
        reads,
        /** The master's CPU use without work, and a launch. */
        idle,
        /** A rolling update of up to 100,000 instances. */
        update,
        /** A tenth of the agents is lost and marked gone. */
        loss,
        /** The leader is killed. */
        failover
    }

    private final List<BenchMaster> masters;
    private final Shape shape;
    private final Report report;
    private final Fleet fleet;
    private BenchMaster leader;
    private int probes;

    ScaleBenchmark(List<BenchMaster> masters, Shape shape, Report report, Fleet fleet) {
        this.masters = new ArrayList<>(masters);
        this.shape = shape;
        this.report = report;
        this.fleet = fleet;
        leader = masters.getFirst();
    }

    /** {@code caches} is the directory of the CLI's start-up caches. */
    public static void run(List<BenchMaster> masters, Shape shape, Set<Case> cases, Path caches, Report report)
            throws IOException, InterruptedException {
        try (var fleet = new Fleet(masters.stream().map(BenchMaster::endpoint).toList(), report)) {
            var benchmark = new ScaleBenchmark(masters, shape, report, fleet);
            report.sayFigures();
            benchmark.findLeader();
            benchmark.connect();
            benchmark.start();
            for (var one : Case.values()) {
                if (cases.contains(one)) {
                    report.say("Measuring: " + one);
                    switch (one) {
                        case reads -> benchmark.reads(caches);
                        case idle -> benchmark.idle();
                        case update -> benchmark.update();
                        case loss -> benchmark.loss();
                        case failover -> benchmark.failover();
                    }
                }
            }
        }
    }

    void connect() throws InterruptedException {
        long start = System.nanoTime();
        for (int i = 0; i < shape.agents(); i++) {
            await("connected agents", fleet.connected::get, i - CONNECTING_MAX);
            fleet.add(shape);
        }
        await("connected agents", fleet.connected::get, shape.agents());
        seconds("connect", "all agents registered", start);
    }

    private void start() throws IOException, InterruptedException {
        report.put("tasks", (double) shape.tasks());
        if (shape.tasks() == 0) {
            return;
        }
        IntStream.range(0, shape.roles()).forEach(this::setQuota);
        double heapBefore = liveHeapBytes();
        double cpuBefore = leader.figures().cpuSeconds();
        double ownCpuBefore = ProcessFigures.ofThis().cpuSeconds();
        long start = System.nanoTime();
        var submitted = CompletableFuture.runAsync(() -> submit(shape.workloads(), "serve"));
        var rates = new ArrayList<Double>();
        long previous = start;
        for (int tenth = 1; tenth <= 10; tenth++) {
            await(
                    "running tasks",
                    () -> {
                        if (submitted.state() == Future.State.FAILED
                                && submitted.exceptionNow() instanceof RuntimeException refused) {
                            throw refused;
                        }
                        return fleet.running.get();
                    },
                    shape.tasks() * tenth / 10);
            long now = System.nanoTime();
            rates.add(shape.tasks() / 10.0 / ((now - previous) / 1e9));
            previous = now;
            report.say("%d0%% of the tasks run; %.0f per second".formatted(tenth, rates.getLast()));
        }
        submitted.join();
        double micros = 1e6 / shape.tasks();
        report.single("perSecond", "tasks started", shape.tasks() / ((previous - start) / 1e9), "per second");
        report.single("lastTenthRatio", "rate of the last tenth", rates.getLast() / rates.getFirst(), "of the first");
        report.single("cpuMicrosPerTask", "leader's CPU", (leader.figures().cpuSeconds() - cpuBefore) * micros, "us");
        report.single(
                "agentCpuMicrosPerTask",
                "simulated agents' CPU",
                (ProcessFigures.ofThis().cpuSeconds() - ownCpuBefore) * micros,
                "us");
        report.single(
                "residentMib", "leader's resident memory", leader.figures().residentMib(), "MiB");
        report.single(
                "heapBytesPerTask",
                masters.size() == 1 ? "live heap per task" : "used heap per task, with garbage",
                (liveHeapBytes() - heapBefore) / shape.tasks(),
                "bytes");
        report.single(
                "addressBytesPerAgent",
                "addresses sent to an agent",
                fleet.addressBytes.doubleValue() / shape.agents(),
                "bytes");
        requireLaunches(shape.tasks());
    }

    /** The limits have room for an update, and the guarantees take half of what the role uses. */
    private void setQuota(int role) {
        double cpus = Math.ceil((double) shape.workloads() / shape.roles()) * shape.instances() * Shape.TASK_CPUS;
        var quota = Json.object();
        quota.putObject("guarantees").put("cpus", cpus / 2);
        quota.putObject("limits").put("cpus", cpus * 2);
        leader.client()
                .put("/moorage/v1/quota/" + Shape.role(role), quota)
                .orFail("Cannot set a quota.", "Use fewer roles.");
    }

    void submit(int workloads, String command) {
        IntStream.range(0, workloads).parallel().forEach(i -> submit(shape.definition(i, command)));
    }

    private void submit(ObjectNode definition) {
        var kind = definition.path("kind").asText().equals("job") ? "batch" : "service";
        leader.client()
                .put("/moorage/v1/workloads/" + kind + "?force=true", definition)
                .orFail("Cannot submit a workload.", "Use a smaller shape, or a larger heap in MOOR_JAVA_OPTS.");
    }

    /** The histogram's collection stops the master, which may cost a leader its term. */
    private double liveHeapBytes() throws IOException, InterruptedException {
        if (masters.size() > 1) {
            return MasterMetrics.read(leader.client(), "moorage_heap_used_bytes");
        }
        return leader.figures().liveObjectsMib().orElse(Double.NaN) * 1024 * 1024;
    }

    private void reads(Path caches) throws IOException, InterruptedException {
        Files.createSymbolicLink(leader.invocation().moorHome().resolve("cache"), Files.createDirectories(caches));
        var workload = Shape.id(shape.workloads() / 2);
        for (var command : List.of(List.of("ps"), List.of("describe", workload), List.of("explain", workload))) {
            var figures = new Figures();
            for (int i = 0; i < SAMPLES; i++) {
                long start = System.nanoTime();
                moor(command);
                figures.add(System.nanoTime() - start);
            }
            report.latency(command.getFirst(), "moor " + command.getFirst(), figures);
        }
        for (var page : List.of("workloads", "tasks", "agents", "problems")) {
            var figures = new Figures();
            for (int i = 0; i < SAMPLES; i++) {
                launchOne(); // A changed cluster has no cached page.
                long start = System.nanoTime();
                leader.client()
                        .get("/moorage/v1/lists/" + page)
                        .orFail("Cannot read a page.", "Check the master's log.");
                figures.add(System.nanoTime() - start);
            }
            report.latency(page + "Page", "the console's list of " + page, figures);
        }
        launches("oneMore", "one more service, until it runs");
    }

    private void moor(List<String> arguments) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(System.getProperty("moorage.launcher", "moor"));
        builder.command().addAll(arguments);
        builder.environment().remove("MOOR_JAVA_OPTS");
        builder.environment().put("HOME", leader.invocation().home().toString());
        builder.environment().put("MOOR_MASTER", leader.endpoint().url());
        var log = leader.folder().resolve(arguments.getFirst() + ".log");
        if (builder.redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("'moor %s' failed: %s".formatted(String.join(" ", arguments), Files.readString(log)));
        }
    }

    private void launches(String field, String title) throws InterruptedException {
        var figures = new Figures();
        for (int i = 0; i < SAMPLES; i++) {
            figures.add(launchOne());
            Thread.sleep(200);
        }
        report.latency(field, title, figures);
    }

    private long launchOne() throws InterruptedException {
        long before = fleet.running.get();
        long start = System.nanoTime();
        submit(Shape.begin(Shape.Kind.service, "probe" + probes++, "serve").put("role", "probe"));
        await("running tasks", fleet.running::get, before + 1);
        return System.nanoTime() - start;
    }

    private void idle() throws IOException, InterruptedException {
        report.single("idleHeapMib", "live heap", liveHeapBytes() / 1024 / 1024, "MiB");
        launchOne();
        Thread.sleep(IDLE_WINDOW.dividedBy(3));
        double before = leader.figures().cpuSeconds();
        Thread.sleep(IDLE_WINDOW);
        double used = leader.figures().cpuSeconds() - before;
        report.single("idleCores", "leader's CPU without work", used / IDLE_WINDOW.toSeconds(), "cores");
        launches("idleLaunch", "a service, until it runs");
    }

    private void update() throws InterruptedException {
        int workloads = Math.clamp(UPDATED_MAX / shape.instances(), 1, shape.workloads());
        long running = fleet.running.get();
        long killed = fleet.killed.get();
        long start = System.nanoTime();
        submit(workloads, "serve again");
        await("replaced instances", fleet.killed::get, killed + (long) workloads * shape.instances());
        await("running tasks", fleet.running::get, running);
        seconds("update", "rolling update of %d instances".formatted(workloads * shape.instances()), start);
    }

    private void loss() throws InterruptedException {
        long running = fleet.running.get();
        var lost = fleet.agents().subList(0, shape.agents() / 10);
        lost.forEach(SimulatedAgent::lose);
        await("disconnected agents", () -> shape.agents() - fleet.connected.get(), lost.size());
        report.put("lostTasks", (double) (running - fleet.running.get()));
        long start = System.nanoTime();
        lost.parallelStream()
                .forEach(agent -> leader.client()
                        .post("/moorage/v1/agents/%s/gone".formatted(agent.id().value()), Optional.of(Json.object()))
                        .orFail("Cannot mark an agent gone.", "Check the master's log."));
        await("running tasks", fleet.running::get, running);
        seconds("replace", "from marking a tenth gone until the replacements run", start);
        if (fleet.connected.get() != shape.agents() - lost.size() || !leads(leader)) {
            throw new IllegalStateException("The leader did not stay.");
        }
    }

    private void failover() throws InterruptedException {
        long connected = fleet.connected.get();
        long launched = fleet.launched.get();
        long killed = fleet.killed.get();
        await("current standbys", () -> count("moorage_standby_current"), masters.size() - 1L);
        long start = System.nanoTime();
        leader.kill();
        masters.remove(leader);
        await("disconnected agents", () -> connected - fleet.connected.get(), 1);
        var weight = Json.object().put("weight", 2);
        await(
                "masters that take a write",
                () -> masters.stream()
                        .filter(master -> succeeds(() -> master.client()
                                .put("/moorage/v1/weights/probe", weight)
                                .ok()))
                        .count(),
                1);
        seconds("firstWrite", "from the leader's death until a write", start);
        findLeader();

        await("connected agents", fleet.connected::get, connected);
        seconds("agentsBack", "until all agents are back", start);
        launchOne();
        seconds("firstLaunch", "until one more service runs", start);
        Thread.sleep(IDLE_WINDOW.dividedBy(3));
        requireLaunches(launched + 1);
        double known = MasterMetrics.read(leader.client(), "moorage_tasks{state=\"TASK_RUNNING\"}");
        if (fleet.killed.get() != killed || (long) known != fleet.running.get()) {
            throw new IllegalStateException("After the failover, %d tasks were killed, and the leader knows %.0f of %d."
                    .formatted(fleet.killed.get() - killed, known, fleet.running.get()));
        }
    }

    private void requireLaunches(long expected) {
        if (fleet.launched.get() != expected) {
            throw new IllegalStateException(
                    "%d tasks were launched instead of %d.".formatted(fleet.launched.get(), expected));
        }
    }

    private long count(String metric) {
        return masters.stream()
                .filter(master -> MasterMetrics.read(master.client(), metric) == 1)
                .count();
    }

    private void findLeader() throws InterruptedException {
        await("leaders", () -> masters.stream().filter(ScaleBenchmark::leads).count(), 1);
        leader = masters.stream().filter(ScaleBenchmark::leads).findFirst().orElseThrow();
    }

    private static boolean leads(BenchMaster master) {
        return succeeds(() -> MasterMetrics.read(master.client(), "moorage_leads") == 1);
    }

    private static boolean succeeds(BooleanSupplier request) {
        try {
            return request.getAsBoolean();
        } catch (FailedException unreachable) {
            return false;
        }
    }

    private void seconds(String field, String title, long start) {
        double seconds = (System.nanoTime() - start) / 1e9;

        report.single(field + "Seconds", title, seconds, "s");
    }

    private static void await(String what, LongSupplier counter, long wanted) throws InterruptedException {
        long changed = System.nanoTime();
        for (long count = counter.getAsLong(), before = count; count < wanted; count = counter.getAsLong()) {
            if (count != before) {
                before = count;
                changed = System.nanoTime();
            } else if (System.nanoTime() - changed > STALL.toNanos()) {
                throw FailedException.refused(
                        "The benchmark stalled.",
                        "There are %d %s instead of %d.".formatted(count, what, wanted),
                        "Use --data DIR to keep the logs.");
            }
            Thread.sleep(wanted - count > 100 ? 20 : 1);
        }
    }
}
