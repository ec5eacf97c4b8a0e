package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.frameworks.BrowserTab;
import io.moorage.benchmarks.frameworks.ConsoleLoad;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The web UI of a large cluster in Chromium: the time until each list shows, and the traffic of an open tab. */
@Command(
        name = "console",
        description = "Measure the load time and traffic of the web UI in Chromium, on simulated agents.")
final class ConsoleBenchmark extends BenchCommand.WithData {
    private static final String ROW = "main tbody tr";
    private static final Page OVERVIEW = new Page("overview", "cluster", "main .feed li");
    private static final Page TASKS = Page.list("tasks");
    private static final Page BATCH = new Page("batch", "batches/" + ConsoleLoad.BATCH, ROW);
    private static final List<Page> PAGES = List.of(
            Page.list("services"),
            TASKS,
            new Page("taskSearch", "tasks?q=app-0", ROW),
            Page.list("agents"),
            Page.list("frameworks"),
            Page.list("roles"),
            Page.list("batches"),
            Page.list("events"),
            OVERVIEW,
            BATCH);

    @Option(names = "--apps", paramLabel = "N", defaultValue = "5000", description = "number of apps (default: 5000)")
    private int apps;

    @Option(
            names = "--instances",
            paramLabel = "N",
            defaultValue = "20",
            description = "instances per app (default: 20)")
    private int instances;

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "5", description = "loads of each page (default: 5)")
    private int rounds;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "20",
            description = "seconds to watch each open page (default: 20)")
    private int seconds;

    @Option(names = "--browser", paramLabel = "PROGRAM", description = "Chromium or Chrome (default: chromium)")
    private String browser = "chromium";

    private record Page(String name, String route, String selector) {
        static Page list(String name) {
            return new Page(name, name, ROW);
        }

        Duration open(BrowserTab tab, BenchMaster master) {
            return tab.open(master.endpoint().url() + "/#/" + route, selector);
        }
    }

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        if (IntStream.of(apps, instances, rounds, seconds).anyMatch(number -> number < 1)
                || apps > 10_000
                || instances > 1_000) {
            throw invalid("Specify 1 to 10000 apps, 1 to 1000 instances, and at least 1 round and 1 second.");
        }
        report.put("apps", apps);
        report.put("instances", instances);
        try (var master = BenchMaster.start(data, invocation(), tls(report))) {
            measure(master, report);
        }
    }

    private void measure(BenchMaster master, Report report) throws IOException, InterruptedException {
        var client = master.endpoint().newClient();
        try (var load = new ConsoleLoad(master, client);
                var tab = new BrowserTab(client, browser, master)) {
            load.startApps(apps, instances, report);
            load.startBatch();
            loadPages(tab, master, report);
            for (var page : List.of(OVERVIEW, TASKS, BATCH)) {
                page.open(tab, master);
                watch(page.name, tab, master, load, report);
            }
            tab.blank();
            watch("blank", tab, master, load, report);
            fetchState(master, report);
        } finally {
            client.shutdownNow();
        }
    }

    private void loadPages(BrowserTab tab, BenchMaster master, Report report) {
        var times = new LinkedHashMap<Page, Figures>();
        for (int round = 1; round <= rounds; round++) {
            PAGES.forEach(page -> times.computeIfAbsent(page, key -> new Figures())
                    .add(page.open(tab, master).toNanos()));
            report.progress("page loads", round, rounds);
        }
        times.forEach((page, figures) -> report.latency(page.name + "Shown", page.name + ": shown after", figures));
    }

    private void watch(String name, BrowserTab tab, BenchMaster master, ConsoleLoad load, Report report)
            throws IOException, InterruptedException {
        double tasksBefore = (double) load.finishedTasks();
        double cpuBefore = master.figures().cpuSeconds();
        var traffic = tab.watch(Duration.ofSeconds(seconds));
        report.single(name + "KbPerSecond", name + ": received", traffic.wireBytes() / 1e3 / seconds, "KB/s");
        report.single(
                name + "DecodedKbPerSecond", name + ": decompressed", traffic.decodedBytes() / 1e3 / seconds, "KB/s");
        report.single(
                name + "MasterCores",
                name + ": master CPU",
                (master.figures().cpuSeconds() - cpuBefore) / seconds,
                "cores");
        report.single(
                name + "TasksPerSecond",
                name + ": batch progress",
                (load.finishedTasks() - tasksBefore) / seconds,
                "tasks/s");
        report.put(name + "ErrorResponses", (double) traffic.errors());
    }

    private void fetchState(BenchMaster master, Report report) throws IOException {
        var times = new Figures();
        long bytes = 0;
        for (int round = 0; round < rounds; round++) {
            long start = System.nanoTime();
            try (var body =
                    master.client().bytes("/moorage/v1/state", "Cannot fetch the state.", "Check the master's log.")) {
                bytes = body.transferTo(OutputStream.nullOutputStream());
            }
            times.add(System.nanoTime() - start);
        }
        report.latency("stateFetch", "whole state: download", times);
        report.single("stateMb", "whole state: size", bytes / 1e6, "MB");
    }
}
