package io.moorage.benchmarks.servers;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.cluster.HttpConnection;
import io.moorage.benchmarks.cluster.LinkedAgent;
import io.moorage.benchmarks.cluster.WireFramework;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import io.moorage.link.ToMaster.ReportedTask;
import io.moorage.wire.Encoding;
import java.io.IOException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Mesos' {@code /state} of a large cluster: how long it takes one who asks and many, {@code /health} beside them, and what they cost the offers. */
public final class StateBenchmark {
    private static final int CONCURRENT_CONNECTS = 64;
    private static final Resources OF_TASK = Resources.of(0.1, 32, 1);
    private static final Duration HEALTH_EVERY = Duration.ofMillis(20);

    private static final LinkedAgent.Watcher NOBODY = new LinkedAgent.Watcher() {
        @Override
        public void launched(TaskId taskId, Instant at) {}

        @Override
        public void over(TaskId taskId) {}
    };

    private final BenchMaster master;
    private final Report report;
    private final AtomicLong bytes = new AtomicLong();

    public StateBenchmark(BenchMaster master, Report report) {
        this.master = master;
        this.report = report;
    }

    public void measure(int agents, int tasks, int pollers, Duration time) throws IOException, InterruptedException {
        var client = master.endpoint().newClient();
        try (var framework = new WireFramework(master.endpoint(), Encoding.PROTOBUF)) {
            connectAgents(client, framework.id(), agents, tasks);
            framework.declineFor(time.dividedBy(3)); // its code is not compiled yet
            double alone = framework.declineFor(time) / (double) time.toSeconds();
            var one = poll(1, framework, time);
            var many = poll(pollers, framework, time);
            report.latency("one", "/state, 1 poller", one.state());
            report.latency(
                    "many",
                    (pollers == 1 ? "/state, %d poller" : "/state, %d pollers").formatted(pollers),
                    many.state());
            report.latency("health", "/health during polling", many.health());
            report.single("bytes", "/state response size", bytes.get() / 1e6, "MB");
            report.single("offersPerSecond", "offers declined, no pollers", alone, "1/s");
            report.single(
                    "offersPerSecondPolled",
                    (pollers == 1 ? "offers declined, %d poller" : "offers declined, %d pollers").formatted(pollers),
                    many.offersPerSecond(),
                    "1/s");
        } finally {
            client.shutdownNow(); // and with it the agents
        }
    }

    /** Registers agents that together run that many tasks of the framework. */
    List<LinkedAgent> connectAgents(HttpClient client, FrameworkId framework, int agents, int tasks) {
        var connecting = new ArrayList<CompletableFuture<LinkedAgent>>();
        try (var threads = Executors.newFixedThreadPool(CONCURRENT_CONNECTS)) {
            for (int i = 0; i < agents; i++) {
                var hostname = "simulated-" + i;
                int from = (int) ((long) tasks * i / agents);
                int to = (int) ((long) tasks * (i + 1) / agents);
                connecting.add(CompletableFuture.supplyAsync(
                        () -> LinkedAgent.connect(
                                client,
                                master.endpoint(),
                                hostname,
                                Resources.of(32, 65_536, 100_000),
                                NOBODY,
                                running(framework, from, to)),
                        threads));
            }
            var connected = new ArrayList<LinkedAgent>();
            for (var agent : connecting) {
                connected.add(agent.join());
                report.progress("agents", connected.size(), agents);
            }
            return connected;
        }
    }

    private static List<ReportedTask> running(FrameworkId framework, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> new ReportedTask(
                        framework,
                        TaskInfo.process(
                                new TaskId("task-" + i),
                                "task-" + i,
                                new AgentId("none"),
                                OF_TASK,
                                CommandInfo.shell("sleep 1000", Map.of())),
                        TaskState.TASK_RUNNING,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()))
                .toList();
    }

    private record Polled(Figures state, Figures health, double offersPerSecond) {}

    private Polled poll(int pollers, WireFramework framework, Duration time) throws IOException, InterruptedException {
        var state = new Figures();
        var health = new Figures();
        long end = System.nanoTime() + time.toNanos();
        var threads = new ArrayList<Thread>();
        for (int i = 0; i < pollers; i++) {
            threads.add(new Thread(() -> poll("/state", state, Duration.ZERO, end), "poller-" + i));
        }
        threads.add(new Thread(() -> poll("/health", health, HEALTH_EVERY, end), "health"));
        threads.forEach(Thread::start);
        double offers = framework.declineFor(time) / (double) time.toSeconds();
        for (var thread : threads) {
            thread.join();
        }
        return new Polled(state, health, offers);
    }

    private void poll(String path, Figures figures, Duration pause, long end) {
        try (var connection = new HttpConnection(master.endpoint())) {
            while (System.nanoTime() < end) {
                long from = System.nanoTime();
                var answer = connection.get(path);
                long took = System.nanoTime() - from;
                if (answer.status() != 200) {
                    throw new IOException("%s returned status %d.".formatted(path, answer.status()));
                }
                synchronized (figures) {
                    figures.add(took);
                }
                bytes.accumulateAndGet(answer.length(), Math::max);
                Thread.sleep(pause);
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
