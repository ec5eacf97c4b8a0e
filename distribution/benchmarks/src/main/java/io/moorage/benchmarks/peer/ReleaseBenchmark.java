package io.moorage.benchmarks.peer;

import io.moorage.benchmarks.cluster.FirstLines;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.ProcessFigures;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Compares warm launches and idle memory with another release. Each runs through its own launcher with its own startup cache. */
public record ReleaseBenchmark(Path own, Path other, boolean tls, Report report) {
    private static final int ROUNDS = 5;
    private static final Duration SETTLE = Duration.ofSeconds(10);
    private static final Duration GAP = Duration.ofMillis(300);

    public void measure(Path folder, int launches) throws IOException, InterruptedException {
        var launchers = List.of(own, other);
        var times = List.of(new Figures(), new Figures());
        var memory = List.of(new ArrayList<Double>(), new ArrayList<Double>());
        var caches = List.of(MoorageContender.createCaches(own, folder), MoorageContender.createCaches(other, folder));
        try (var lines = new FirstLines(folder)) {
            for (int round = 1; round <= ROUNDS; round++) {
                for (int side : List.of(round % 2, 1 - round % 2)) {
                    var home = Files.createTempDirectory(folder, "");
                    try (var system = new MoorageContender(launchers.get(side), home, caches.get(side), tls)) {
                        times.get(side)
                                .addAll(run(system, home, lines, Math.ceilDiv(launches, ROUNDS), memory.get(side)));
                    }
                }
                report.progress("rounds", round, ROUNDS);
            }
        }
        report.latency("warmLaunch", "PUT to first task output", times.getFirst());
        report.latency("warmLaunchOther", "the same in the other release", times.getLast());
        report.single(
                "warmLaunchRatio",
                "ratio of the medians",
                times.getFirst().quantile(0.5) / times.getLast().quantile(0.5),
                "");
        var medians = memory.stream()
                .map(mib -> mib.stream().sorted().toList().get(ROUNDS / 2))
                .toList();
        report.single("idleMib", "idle memory", medians.getFirst(), "MiB");
        report.single("idleOtherMib", "the same in the other release", medians.getLast(), "MiB");
    }

    /** Leaves out the first launch, and what a server does soon after its start. */
    private static Figures run(Contender system, Path home, FirstLines lines, int launches, List<Double> idleMib)
            throws IOException, InterruptedException {
        system.start();
        system.signIn();
        system.submit(0, lines.command(0), 1);
        lines.await(0);
        Thread.sleep(SETTLE);
        idleMib.add(ProcessFigures.ofPidFile(home.resolve(".moor/data/up.pid")).proportionalMib());
        var times = new Figures();
        for (int number = 1; number <= launches; number++) {
            long from = System.nanoTime();
            system.submit(number, lines.command(number), 1);
            times.add(lines.await(number).atNanos() - from);
            Thread.sleep(GAP);
        }
        return times;
    }
}
