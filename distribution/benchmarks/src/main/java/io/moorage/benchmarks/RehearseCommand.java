package io.moorage.benchmarks;

import io.moorage.benchmarks.report.Report;
import io.moorage.replay.history.History;
import io.moorage.replay.history.PastTask;
import io.moorage.replay.rehearsal.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code moor bench rehearse}. */
@Command(name = "rehearse", description = "Replay generated histories of two lengths, and compare the times.")
final class RehearseCommand extends BenchCommand {
    private static final int AGENT_CPUS = 16;
    private static final double LOAD = 0.9;
    private static final double MEAN_SECONDS = 600;
    private static final double MEAN_CPUS = 2.5;
    private static final int ROLES = 4;

    @Option(
            names = "--tasks",
            paramLabel = "N",
            split = ",",
            description = "tasks of each history (default: 100000,10000)")
    private List<Integer> tasks = List.of();

    @Option(names = "--agents", paramLabel = "N", description = "agents of 16 CPUs (default: 100)")
    private int agents = 100;

    @Option(names = "--array", paramLabel = "N", description = "jobs have from 1 to this many tasks (default: 20)")
    private int arrayMax = 20;

    @Override
    void measure(Report report) {
        if (agents < 1 || arrayMax < 1 || tasks.stream().anyMatch(count -> count < 1)) {
            throw invalid("--tasks, --agents and --array must be at least 1.");
        }
        for (int count : tasks.isEmpty() ? List.of(100_000, 10_000) : tasks) {
            var history = generate(count);
            long began = System.nanoTime();
            var outcome = new Scenario(history).replay();
            var title = "%,d tasks".formatted(outcome.all().started());
            report.single("seconds" + count, title, (System.nanoTime() - began) / 1e9, "s");
            report.single(
                    "meanWaitSeconds" + count,
                    title + ": mean wait",
                    outcome.all().meanSeconds(),
                    "s");
        }
    }

    /** Jobs arrive at random, and request nine tenths of the CPUs on average. */
    private History generate(int count) {
        var random = new Random(1);
        var work = new ArrayList<PastTask>();
        double at = 0;
        for (int job = 0; work.size() < count; job++) {
            at += random.nextExponential()
                    * (arrayMax + 1)
                    / 2
                    * MEAN_SECONDS
                    * MEAN_CPUS
                    / (LOAD * agents * AGENT_CPUS);
            var resources = Map.of("cpus", 1.0 + random.nextInt(4), "mem", 1024.0);
            for (int left = 1 + random.nextInt(arrayMax); left > 0 && work.size() < count; left--) {
                work.add(new PastTask(
                        "batch",
                        "j" + job,
                        "team" + job % ROLES,
                        resources,
                        at,
                        Optional.empty(),
                        random.nextDouble(2 * MEAN_SECONDS),
                        "finished",
                        Optional.empty(),
                        Optional.empty()));
            }
        }
        var size = Map.of("cpus", (double) AGENT_CPUS, "mem", 65_536.0);
        var machines =
                IntStream.range(0, agents).mapToObj(i -> new History.Change(0, "agent", "a" + i, size, Map.of()));
        return new History(History.Header.plain(at, List.of()), machines.toList(), work);
    }
}
