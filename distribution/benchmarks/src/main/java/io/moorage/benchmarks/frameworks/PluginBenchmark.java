package io.moorage.benchmarks.frameworks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.frameworks.ProbeScheduler.Harm;
import io.moorage.benchmarks.report.Commits;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.ProcessFigures;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** What plugins cost: to install, to ask, to have, and what a hostile one costs the others. */
public final class PluginBenchmark {
    private static final String CALM = "calm";
    private static final int BLOCKS = 5;
    private static final long PAUSE_NANOS = 500_000;

    private final BenchCluster cluster;
    private final Report report;

    public PluginBenchmark(BenchCluster cluster, Report report) {
        this.cluster = cluster;
        this.report = report;
    }

    public void measure(int count, Duration quiet) throws IOException {
        installs(Math.max(1, count / 10));
        install(CALM);
        roundTrips(count);
        offers(count);
        idleProcess(quiet);
    }

    private void installs(int count) throws IOException {
        var figures = new Figures();
        for (int i = 1; i <= count; i++) {
            long from = System.nanoTime();
            install(CALM);
            while (cluster.master().get("/" + CALM).json().path("offers").asLong() == 0) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
            figures.add(System.nanoTime() - from);
            remove(CALM);
            report.progress("installed", i, count);
        }
        report.latency("installToOffer", "plugin install to first offer", figures, Commits.of(cluster.master()));
    }

    /** As many requests are made unmeasured first, because the plugin's process starts cold. */
    private void roundTrips(int count) {
        for (int i = 0; i < count; i++) {
            ask("/" + CALM);
        }
        var figures = new Figures();
        for (int i = 0; i < count; i++) {
            long from = System.nanoTime();
            ask("/" + CALM);
            figures.add(System.nanoTime() - from);
        }
        report.latency("roundTripOutOfProcess", "plugin round trip, out of process", figures);
    }

    /** Alternately, so that what else the host does meets all. */
    private void offers(int count) throws IOException {
        var alone = new Figures();
        Map<Harm, Figures> beside = new EnumMap<>(Harm.class);
        var firstBesideBlocked = new Figures();
        for (int block = 1; block <= BLOCKS; block++) {
            offers(alone, count / BLOCKS);
            for (var harm : Harm.values()) {
                install(harm.pluginId());
                // One that blocks keeps its offers until its time is up.
                offers(harm == Harm.BLOCKS ? firstBesideBlocked : new Figures(), 1);
                offers(beside.computeIfAbsent(harm, any -> new Figures()), count / BLOCKS);
                remove(harm.pluginId());
            }
            report.progress("offer batches", block, BLOCKS);
        }
        report.latency("offerAlone", "request to offer", alone);
        beside.forEach((harm, figures) -> {
            var field = "offerBeside" + harm.name().charAt(0) + harm.pluginId().substring(1);
            report.latency(field, "request to offer while another plugin %s".formatted(harm.pluginId()), figures);
            report.single(field + "Ratio", "ratio of medians", figures.quantile(0.5) / alone.quantile(0.5), "");
        });
        report.latency("offerBesideBlocksFirst", "first offer while another plugin blocks", firstBesideBlocked);
    }

    private void offers(Figures figures, int count) {
        for (int i = 0; i < count; i++) {
            long from = System.nanoTime();
            ask("/" + CALM + "/offer");
            figures.add(System.nanoTime() - from);
        }
    }

    private void idleProcess(Duration quiet) {
        var before = children();
        cluster.moor("plugin", "restart", CALM);
        ask("/" + CALM);
        var process = children().stream()
                .filter(pid -> !before.contains(pid))
                .map(ProcessFigures::new)
                .findFirst()
                .orElseThrow();
        double from = process.cpuSeconds();
        LockSupport.parkNanos(quiet.toNanos());
        double cpuSeconds = process.cpuSeconds() - from;
        report.single("idleProcessRssMib", "memory per idle plugin process", process.residentMib(), "MiB");
        report.single(
                "idleProcessCpuMillisPerSecond",
                "CPU per idle plugin process",
                cpuSeconds * 1_000 / quiet.toSeconds(),
                "ms/s");
    }

    private List<Long> children() {
        return ProcessHandle.of(cluster.up().pid()).stream()
                .flatMap(ProcessHandle::children)
                .map(ProcessHandle::pid)
                .toList();
    }

    private void ask(String path) {
        cluster.master().get(path).orFail("The plugin did not respond.", "Check the cluster log.");
    }

    private void install(String id) throws IOException {
        var zip = ProbeZip.write(cluster.folder(), id, ProbeScheduler.class, Map.of(ProbeScheduler.NAME, id));
        cluster.moor("plugin", "install", zip.toString());
    }

    private void remove(String id) {
        cluster.moor("plugin", "remove", id);
    }
}
