package io.moorage.benchmarks.frameworks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.benchmarks.cluster.Apps;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** The time from an agent's report of a backend's health until every task's file lists the new addresses. */
public final class AddressesBenchmark {
    private static final int BACKENDS = 100;
    private static final int BURST = 50;
    private static final Duration BURST_STEP = Duration.ofMillis(40);

    /** Longer than an agent's pause between two refreshes. */
    private static final Duration QUIET = Duration.ofMillis(1_500);

    private final BenchMaster master;
    private final Report report;
    private final int tasks;
    private final TemplateProgress progress;
    private final Figures delivery = new Figures();
    private List<Consumer<Boolean>> backends = List.of();
    private boolean firstHealthy = true;

    public AddressesBenchmark(BenchMaster master, Report report, int tasks) {
        this.master = master;
        this.report = report;
        this.tasks = tasks;
        progress = new TemplateProgress(tasks);
    }

    public void measure(int agentCount, int rounds) throws InterruptedException {
        var agents = new ArrayList<TemplateAgent>();
        var client = master.endpoint().newClient();
        int places = Math.ceilDiv(tasks + BACKENDS, agentCount);
        try {
            for (int i = 0; i < agentCount; i++) {
                // All simulated agents have one IP address, so each needs its own ports.
                var ports = Value.Ranges.of(1_024 + i * ports(agentCount), 1_023 + (i + 1) * ports(agentCount));
                agents.add(new TemplateAgent(master, progress));
                agents.getLast()
                        .connect(
                                client,
                                "agent-" + i,
                                Resources.of(places, places * 64.0, 1_024).with(Resources.PORTS, ports));
            }
            start();
            report.latency("change", "one change to the last file, after a quiet time", changes(rounds, QUIET));
            report.latency("nextChange", "the same, right after the previous change", changes(rounds, Duration.ZERO));
            report.latency("delivery", "of these, the way to the last agent", delivery);
            burst(agentCount);
            report.single("restarts", "tasks killed in the whole run", progress.kills.get(), "tasks");
        } finally {
            agents.forEach(TemplateAgent::close);
            client.shutdownNow();
        }
    }

    private static long ports(int agentCount) {
        return 64_000L / agentCount;
    }

    private void start() throws InterruptedException {
        var backend = Apps.service("backend", "serve", 1, 64)
                .put("instances", BACKENDS)
                .put("port", "auto");
        backend.putObject("health").put("failures", 0);
        var apps = new Apps(master.client());
        apps.create(backend);
        backends = progress.awaitBackends(BACKENDS);
        apps.create(frontend());
        progress.awaitFiles(0);
        backends.forEach(health -> health.accept(true));
        progress.awaitFiles(BACKENDS);
        report.say("All %d tasks list %d backends.".formatted(tasks, BACKENDS));
    }

    private ObjectNode frontend() {
        var app = Apps.service("frontend", "serve", 1, 64).put("instances", tasks);
        app.putObject("files")
                .putObject("upstream.conf")
                .put("text", "{{range /backend}}server {{.host}}:{{.port}};\n{{end}}")
                .put("onChange", "SIGHUP");
        return app;
    }

    private Figures changes(int rounds, Duration pause) throws InterruptedException {
        var figures = new Figures();
        for (int round = 0; round < rounds; round++) {
            pause(pause);
            long from = System.nanoTime();
            firstHealthy = !firstHealthy;
            backends.getFirst().accept(firstHealthy);
            progress.awaitFiles(healthy());
            figures.add(System.nanoTime() - from);
            delivery.add(progress.appliedNanos - from);
            report.progress("changes", round + 1, rounds);
        }
        return figures;
    }

    private void burst(int agentCount) throws InterruptedException {
        pause(QUIET);
        progress.signals.set(0);
        progress.messages.set(0);
        for (var backend : backends.subList(1, 1 + BURST)) {
            pause(BURST_STEP);
            backend.accept(false);
        }
        long from = System.nanoTime();
        progress.awaitFiles(healthy() - BURST);
        var burst = "%d changes in %d ms".formatted(BURST, BURST_STEP.toMillis() * BURST);
        report.single("burstMillis", burst + ": last change to last file", (System.nanoTime() - from) / 1e6, "ms");
        pause(QUIET);
        report.single("burstSignals", burst + ": signals per task", progress.signals.get() / (double) tasks, "signals");
        report.single(
                "burstMessages",
                burst + ": messages per agent",
                progress.messages.get() / (double) agentCount,
                "messages");
    }

    private int healthy() {
        return firstHealthy ? BACKENDS : BACKENDS - 1;
    }

    private static void pause(Duration duration) {
        long end = System.nanoTime() + duration.toNanos();
        for (long left = duration.toNanos(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
