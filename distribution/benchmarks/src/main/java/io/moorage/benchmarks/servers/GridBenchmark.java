package io.moorage.benchmarks.servers;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonToken;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.cluster.HttpConnection;
import io.moorage.benchmarks.cluster.LinkedAgent;
import io.moorage.benchmarks.cluster.WireFramework;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.MasterMetrics;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.wire.Encoding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Kills the leader of three masters with many simulated agents. Measures until a client has received a {@code /state} with
 * every task, and until all agents have re-registered; they start to as soon as the new leader accepts them. Before
 * that, it measures how long the leader takes to offer every agent to a framework.
 */
public record GridBenchmark(List<BenchMaster> masters, Report report) {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration SETTLE = Duration.ofSeconds(5);
    private static final int OFFER_ROUNDS = 5;
    private static final Duration OFFER_PAUSE = Duration.ofSeconds(1);
    private static final int CONCURRENT_AGENTS = 8;
    private static final double MIB = 1024 * 1024;

    public static void run(
            Optional<Path> data,
            Invocation invocation,
            boolean tls,
            Report report,
            int agents,
            int tasks,
            boolean offersOnly)
            throws IOException, InterruptedException {
        var ports = List.of(BenchMaster.freePort(), BenchMaster.freePort(), BenchMaster.freePort());
        var options = List.of(
                "--masters", ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")));
        try (var first = BenchMaster.launch(data.map(dir -> dir.resolve("1")), invocation, tls, ports.get(0), options);
                var second = first.launchAnother(data.map(dir -> dir.resolve("2")), ports.get(1), options);
                var third = first.launchAnother(data.map(dir -> dir.resolve("3")), ports.get(2), options)) {
            var client = first.endpoint().newClient();
            try {
                new GridBenchmark(List.of(first, second, third), report).measure(client, agents, tasks, offersOnly);
            } finally {
                client.shutdownNow();
            }
        }
    }

    private void measure(HttpClient client, int agentCount, int tasks, boolean offersOnly)
            throws IOException, InterruptedException {
        masters.forEach(BenchMaster::awaitReady);
        awaitStandbys();
        var leader = awaitLeader(masters);
        try (var framework = new WireFramework(leader.endpoint(), Encoding.PROTOBUF)) {
            framework.suppress();
            var agents = new StateBenchmark(leader, report).connectAgents(client, framework.id(), agentCount, tasks);
            Thread.sleep(SETTLE);
            awaitStandbys();
            offers(framework, agentCount);
            if (offersOnly) {
                return;
            }
            var survivors =
                    masters.stream().filter(master -> !master.equals(leader)).toList();
            for (int i = 0; i < survivors.size(); i++) {
                heap("standby" + (i + 1), survivors.get(i));
            }
            Thread.sleep(SETTLE);
            awaitStandbys();

            long start = System.nanoTime();
            leader.kill();
            var next = awaitLeader(survivors);
            millis("election", "new leader serves reads", start, System.nanoTime());
            var returned = CompletableFuture.supplyAsync(() -> reconnect(client, agents, next));
            var state = await("/state", () -> state(client, next));
            millis("completeState", "complete /state received", start, System.nanoTime());
            millis("agentsBack", "all agents re-registered", start, returned.join());
            requireTasks(state, tasks);
            report.single("stateBytes", "/state response size", state.length / 1e6, "MB");
            // A full collection can cause an election, so the leader is measured last.
            heap("leader", next);
        }
    }

    private void offers(WireFramework framework, int agents) throws IOException, InterruptedException {
        var latency = new Figures();
        for (int round = 0; round < OFFER_ROUNDS; round++) {
            long start = System.nanoTime();
            framework.awaitOffers(agents);
            latency.add(System.nanoTime() - start);
            framework.release();
            Thread.sleep(OFFER_PAUSE);
        }
        report.latency("allOffered", "REVIVE until every agent is offered", latency);
    }

    private void awaitStandbys() throws InterruptedException {
        await("two standbys with a current copy", () -> {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500));
            return masters.stream()
                    .filter(master -> MasterMetrics.read(master.client(), "moorage_standby_current") == 1)
                    .skip(1)
                    .findFirst();
        });
    }

    /** Only the leader answers this Mesos endpoint; a standby redirects. */
    private static BenchMaster awaitLeader(List<BenchMaster> candidates) throws InterruptedException {
        return await(
                "a leader",
                () -> candidates.stream()
                        .filter(master -> {
                            try (var connection = new HttpConnection(master.endpoint())) {
                                return connection.get("/weights").status() == 200;
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        })
                        .findFirst());
    }

    /** Returns the time at which the last agent was back. */
    private static long reconnect(HttpClient client, List<LinkedAgent> agents, BenchMaster leader) {
        try (var threads = Executors.newFixedThreadPool(CONCURRENT_AGENTS)) {
            agents.stream()
                    .map(agent ->
                            CompletableFuture.supplyAsync(() -> agent.reconnect(client, leader.endpoint()), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        return System.nanoTime();
    }

    private static Optional<byte[]> state(HttpClient client, BenchMaster master) {
        var request = master.endpoint().request("/state").build();
        var response = client.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray())
                .join();
        return response.statusCode() == 200 ? Optional.of(response.body()) : Optional.empty();
    }

    private static void requireTasks(byte[] state, int expected) throws IOException {
        int found = 0;
        try (var json = new JsonFactory().createParser(state)) {
            for (var token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.VALUE_STRING
                        && "state".equals(json.currentName())
                        && json.getText().equals("TASK_RUNNING")) {
                    found++;
                }
            }
        }
        if (found != expected) {
            throw new IOException("The new leader's /state lists %d of %d running tasks.".formatted(found, expected));
        }
    }

    private void heap(String name, BenchMaster master) throws IOException, InterruptedException {
        if (master.figures().collectGarbage()) {
            report.single(
                    name + "HeapMib",
                    name + ": live heap",
                    MasterMetrics.read(master.client(), "moorage_heap_used_bytes") / MIB,
                    "MiB");
        } else {
            report.say("Cannot measure the live heap without jcmd. Set MOOR_JAVA_HOME to a JDK.");
        }
    }

    private void millis(String field, String title, long start, long end) {
        report.single(field + "Millis", title, (end - start) / 1e6, "ms");
    }

    private static <T> T await(String what, Supplier<Optional<T>> attempt) throws InterruptedException {
        for (long start = System.nanoTime();
                System.nanoTime() - start < TIMEOUT.toNanos();
                Thread.sleep(POLL_INTERVAL)) {
            var result = attempt.get();
            if (result.isPresent()) {
                return result.get();
            }
        }
        throw FailedException.refused(
                "The benchmark timed out.",
                "It was waiting for %s.".formatted(what),
                "Use --data DIR to keep the logs.");
    }
}
