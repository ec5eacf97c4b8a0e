package io.moorage.benchmarks.servers;

import io.moorage.benchmarks.cluster.Apps;
import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.LocalMasters;
import io.moorage.cli.client.MasterClient;
import io.moorage.engine.registry.PauseBackoff;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/**
 * Signals the leader of three master processes, then sets a weight and creates an app through a standby. Measures
 * from the signal until each is acknowledged, and until the app's command runs.
 */
public record FailoverBenchmark(BenchCluster cluster, LocalMasters masters, Report report) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration MEASURE_INTERVAL = Duration.ofMillis(20);
    private static final Duration READY_INTERVAL = Duration.ofMillis(250);

    /** Lets a restarted master finish its background startup, which would compete for the CPUs. */
    private static final Duration SETTLE = Duration.ofSeconds(10);

    private static final int SPINNERS_PER_CPU = 8;

    public void measure(int count, Duration busy) throws IOException, InterruptedException {
        for (var signal : List.of("KILL", "TERM", "STOP")) {
            var writes = new Figures();
            var apps = new Figures();
            var launches = new Figures();
            for (int round = 1; round <= count; round++) {
                failOver(signal, writes, apps, launches);
                report.progress("SIG" + signal, round, count);
            }
            var field = signal.toLowerCase(Locale.ROOT);
            report.latency(field + "FirstWrite", "SIG%s: first write".formatted(signal), writes);
            report.latency(field + "FirstApp", "SIG%s: first app write".formatted(signal), apps);
            report.latency(field + "FirstLaunch", "SIG%s: first launch".formatted(signal), launches);
        }
        if (busy.isPositive()) {
            report.single("busyElections", "elections on a busy machine", (double) electionsWhileBusy(busy), "terms");
        }
    }

    private void failOver(String signal, Figures writes, Figures apps, Figures launches)
            throws IOException, InterruptedException {
        var clients = readyClients();
        var leader = clients.stream()
                .filter(client -> !client.get("/moorage/v1/ready").json().has("leader"))
                .findFirst()
                .orElseThrow();
        int index = clients.indexOf(leader);
        var standby = clients.get((index + 1) % clients.size());
        var pid =
                Files.readString(masters.directory(index).resolve("master.pid")).strip();
        var name = "failover-" + term(leader);
        var marker = masters.data().resolve(name);
        var app = Apps.service(name, ": > \"$MARKER\"; exec sleep 3600", 0.01, 32);
        app.putObject("env").put("MARKER", marker.toString());
        var path = "/v2/apps/" + name + "?force=true";

        long start = System.nanoTime();
        signal(signal, pid);
        try {
            // After SIGTERM the old leader serves for a moment; only its successor counts.
            await(
                    "a new leader",
                    MEASURE_INTERVAL,
                    () -> !standby.get("/moorage/v1/ready")
                            .json()
                            .path("leader")
                            .asText()
                            .equals(leader.address().authority()));
            await(
                    "the first write",
                    MEASURE_INTERVAL,
                    () -> standby.put(
                                    "/moorage/v1/weights/" + name, Json.object().put("weight", 2))
                            .ok());
            writes.add(System.nanoTime() - start);
            await(
                    "the first app",
                    MEASURE_INTERVAL,
                    () -> standby.put(Apps.SUBMIT, app).ok());
            apps.add(System.nanoTime() - start);
            await("the first launch", MEASURE_INTERVAL, () -> Files.exists(marker));
            launches.add(System.nanoTime() - start);
        } finally {
            if (signal.equals("STOP")) {
                // If it returned sooner, even restarted, the masters would extend their timeouts for the next rounds.
                Thread.sleep(PauseBackoff.MILLIS_MAX);
                signal("KILL", pid);
            }
        }
        await("the app's deletion", READY_INTERVAL, () -> !standby.delete(path).unavailable());
        await(
                "the old leader's exit",
                READY_INTERVAL,
                () -> ProcessHandle.of(Long.parseLong(pid)).isEmpty());
    }

    private long electionsWhileBusy(Duration duration) throws InterruptedException {
        var client = readyClients().getFirst();
        long before = term(client);
        long end = System.nanoTime() + duration.toNanos();
        for (int i = 0; i < SPINNERS_PER_CPU * Runtime.getRuntime().availableProcessors(); i++) {
            Thread.ofPlatform().daemon().start(() -> {
                while (System.nanoTime() - end < 0) {
                    Thread.onSpinWait();
                }
            });
        }
        for (int weight = 2; System.nanoTime() - end < 0; weight++) {
            client.put("/moorage/v1/weights/busy", Json.object().put("weight", weight));
        }
        return term(readyClients().getFirst()) - before;
    }

    private List<MasterClient> readyClients() throws InterruptedException {
        var clients = masters.read().stream()
                .map(address -> cluster.master(address.port()))
                .toList();
        await(
                "all masters",
                READY_INTERVAL,
                () -> clients.stream()
                        .allMatch(client -> client.answers()
                                && client.get("/moorage/v1/ready").ok()));
        Thread.sleep(SETTLE);
        return clients;
    }

    private static long term(MasterClient client) {
        return client.get("/moorage/v1/masters")
                .orFail("Cannot read the term.", "Rerun the benchmark.")
                .json()
                .path("term")
                .asLong();
    }

    private static void signal(String signal, String pid) throws IOException, InterruptedException {
        if (new ProcessBuilder("sh", "-c", "kill -s \"$0\" \"$1\"", signal, pid)
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("Cannot send SIG%s to process %s.".formatted(signal, pid));
        }
    }

    private static void await(String what, Duration interval, BooleanSupplier condition) throws InterruptedException {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                throw FailedException.refused(
                        "The failover benchmark timed out.",
                        "It was waiting for %s.".formatted(what),
                        "Rerun it on an idle machine.");
            }
            Thread.sleep(interval);
        }
    }
}
