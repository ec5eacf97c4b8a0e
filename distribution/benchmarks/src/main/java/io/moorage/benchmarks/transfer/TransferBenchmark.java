package io.moorage.benchmarks.transfer;

import com.sun.management.OperatingSystemMXBean;
import io.moorage.benchmarks.cluster.Apps;
import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.cluster.FirstLines;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.ProcessFigures;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;

/** Times transfers through the real CLI, in turn with {@code curl} from nginx, and launches with and without transfers. */
public final class TransferBenchmark {
    private static final long WARM_UP_BYTES = 64 << 10;
    private static final int READERS = 10;
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(50);
    private static final Duration LAUNCH_GAP = Duration.ofMillis(300);
    /** Lets the readers fill the buffers on their way, or those buffers empty. */
    private static final Duration SETTLE = Duration.ofSeconds(2);

    private static final double MIB = 1 << 20;

    public enum Case {
        upload,
        download,
        forward,
        launch
    }

    private final BenchCluster cluster;
    private final Report report;
    private final long size;
    private final int runs;
    private int lastApp;

    public TransferBenchmark(BenchCluster cluster, Report report, long size, int runs) {
        this.cluster = cluster;
        this.report = report;
        this.size = size;
        this.runs = runs;
    }

    public void measure(Set<Case> cases, int launches, long rate) throws Exception {
        try (var transfers = new Transfers(cluster)) {
            transfers.start(2 * Math.max(size, WARM_UP_BYTES), runs + 1);
            var moves = cases.stream().filter(one -> one != Case.launch).toList();
            if (!moves.isEmpty()) {
                compare(transfers, moves);
            }
            if (cases.contains(Case.launch)) {
                transfers.createFile(size);
                transfers.prepare();
                compareLaunches(transfers, launches, rate);
            }
        }
    }

    /** A process's growth is the peak of its anonymous memory in all runs of a case, less its peak in the same case with a small file. */
    private void compare(Transfers transfers, List<Case> cases) throws Exception {
        var before = new HashMap<String, Double>();
        var peaks = new HashMap<String, Double>();
        transfers.createFile(WARM_UP_BYTES);
        for (var one : cases) {
            run(transfers, one, before);
        }
        var peer = new Figures();
        var own = new EnumMap<Case, Figures>(Case.class);
        var collections = new EnumMap<Case, Double>(Case.class);
        for (int run = 1; run <= runs; run++) {
            transfers.createFile(size);
            transfers.prepare();
            peer.add(transfers.peer());
            for (var one : cases) {
                double earlier = fullCollections();
                own.computeIfAbsent(one, none -> new Figures()).add(run(transfers, one, peaks));
                collections.merge(one, fullCollections() - earlier, Double::sum);
            }
            report.progress("runs", run, runs);
        }
        report.latency("peer", "curl from nginx, and sha256sum", peer);
        own.forEach((one, times) -> {
            report.latency(one.name(), one.name(), times);
            report.single(one + "Ratio", one + " / curl", times.quantile(0.5) / peer.quantile(0.5), "");
            report.single(
                    one + "FullCollections",
                    one + ": full collections of Up in all runs",
                    collections.getOrDefault(one, Double.NaN),
                    "");
            for (var process : List.of("Cli", "Up", "Keeper")) {
                double growth = peaks.getOrDefault(one + process, 0.0) - before.getOrDefault(one + process, 0.0);
                report.single(one + process + "GrowthMib", one + ": memory growth of " + process, growth, "MiB");
            }
        });
    }

    /** Not a number if the Java runtime has no {@code jcmd}. */
    private double fullCollections() throws IOException {
        return cluster.up().fullCollections().stream()
                .asDoubleStream()
                .findAny()
                .orElse(Double.NaN);
    }

    private long run(Transfers transfers, Case one, Map<String, Double> peaks) throws Exception {
        transfers.prepare();
        var up = cluster.up();
        var keeper = cluster.keeper();
        var transfer = new FutureTask<>(() -> switch (one) {
            case upload -> transfers.upload();
            case download -> transfers.download();
            case forward, launch -> transfers.forward();
        });
        var thread = Thread.ofPlatform().start(transfer);
        for (boolean done = false; !done; ) {
            done = thread.join(SAMPLE_INTERVAL);
            peaks.merge(one + "Cli", new ProcessFigures(transfers.clientPid()).anonymousMib(), Math::max);
            peaks.merge(one + "Up", up.anonymousMib(), Math::max);
            peaks.merge(one + "Keeper", keeper.anonymousMib(), Math::max);
        }
        return transfer.get();
    }

    private void compareLaunches(Transfers transfers, int count, long rate) throws IOException, InterruptedException {
        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        var alone = new Figures();
        var beside = new Figures();
        double mibPerSecond = 0;
        double load = 0;
        try (var lines = new FirstLines(cluster.folder())) {
            launch(lines, count, new Figures());
            for (int run = 1; run <= runs; run++) {
                Thread.sleep(SETTLE);
                launch(lines, count, alone);
                var readers = new ArrayList<Process>();
                for (int i = 0; i < READERS; i++) {
                    readers.add(transfers.startReader(rate));
                }
                Thread.sleep(SETTLE);
                var unusedEarlierLoad = system.getCpuLoad();
                long bytes = writtenBytes(readers);
                long start = System.nanoTime();
                launch(lines, count, beside);
                mibPerSecond += (writtenBytes(readers) - bytes) / MIB / ((System.nanoTime() - start) / 1e9) / runs;
                load += system.getCpuLoad() / runs;
                for (var reader : readers) {
                    if (!reader.isAlive()) {
                        transfers.requireSuccess(reader);
                    }
                    reader.destroy();
                }
                report.progress("runs of launches", run, runs);
            }
        }
        report.latency("launchAlone", "launch alone", alone);
        report.latency("launchBeside", "launch beside ten transfers", beside);
        report.single("launchP99Ratio", "ratio of the p99", beside.quantile(0.99) / alone.quantile(0.99), "");
        report.single("launchTransferMibPerSecond", "the ten transfers together", mibPerSecond, "MiB/s");
        report.single("launchIdleCores", "idle meanwhile", (1 - load) * system.getAvailableProcessors(), "cores");
    }

    private static long writtenBytes(List<Process> readers) {
        return readers.stream()
                .mapToLong(reader -> new ProcessFigures(reader.pid()).writtenBytes())
                .sum();
    }

    private void launch(FirstLines lines, int count, Figures times) throws InterruptedException {
        var apps = new Apps(cluster.master());
        for (int i = 0; i < count; i++) {
            lastApp++;
            var app = Apps.process(lastApp, lines.command(lastApp));
            long start = System.nanoTime();
            apps.create(app);
            times.add(lines.await(lastApp).atNanos() - start);
            Thread.sleep(LAUNCH_GAP);
        }
    }
}
