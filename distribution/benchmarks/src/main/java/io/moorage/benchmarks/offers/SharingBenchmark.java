package io.moorage.benchmarks.offers;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.FailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Submits an engine's jobs and batch jobs in turn, to static partitions and to a shared pool on the same cores. The two layouts
 * run in pairs, and take turns to go first. Every run has a new engine with the template's defaults, and the same warm-up.
 *
 * @param tasks the number of tasks in a job
 * @param gap the seconds between two submissions
 */
public record SharingBenchmark(
        BenchCluster cluster, Report report, SharingEngine engine, int slots, int jobs, int tasks, int gap) {
    private static final String CORES_FIELD = "Cpus_allowed_list:";

    /** Returns the two runs of the pair with the median ratio. */
    public List<SharingRun> measure(int pairs) throws IOException, InterruptedException {
        var cores = cores();
        var partitions = SharingLayout.partitions(cores);
        var pool = SharingLayout.pool(cores);
        // The fraction is for the engine's head.
        cluster.startWithResources("cpus:%s.25;mem:%s".formatted(slots, 4096 + 1024 * slots));
        var staticRuns = new ArrayList<SharingRun>();
        var poolRuns = new ArrayList<SharingRun>();
        var newcomerSeconds = new ArrayList<Double>();
        for (int pair = 1; pair <= pairs; pair++) {
            for (var layout : pair % 2 == 1 ? List.of(partitions, pool) : List.of(pool, partitions)) {
                report.say("Pair %d of %d. %s: starting %s".formatted(pair, pairs, layout.title(), engine.title()));
                var trial = SharingTrial.start(cluster, engine, layout, layout.name() + pair);
                var run = new SharingRun(layout.title(), slots, gap, trial.runJobs(jobs, tasks, gap));
                report.say("All jobs took %.1f s".formatted(run.makespan()));
                if (layout.equals(pool)) {
                    poolRuns.add(run);
                    newcomerSeconds.add(trial.newcomerSeconds());
                } else {
                    staticRuns.add(run);
                }
                trial.stop();
            }
        }
        add(partitions, staticRuns);
        add(pool, poolRuns);
        var ratios = IntStream.range(0, pairs)
                .mapToObj(pair ->
                        poolRuns.get(pair).makespan() / staticRuns.get(pair).makespan())
                .toList();
        addWithRange("ratio", "Pool's time over static time", ratios, "ratio");
        addWithRange("newcomerSeconds", "First task behind an idle " + engine.title(), newcomerSeconds, "s");
        int typical = ratios.indexOf(median(ratios));
        return List.of(staticRuns.get(typical), poolRuns.get(typical));
    }

    private List<Integer> cores() throws IOException {
        var allowed = Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(line -> line.startsWith(CORES_FIELD))
                .flatMap(line -> SharingLayout.parseCores(line.substring(CORES_FIELD.length())).stream())
                .toList();
        if (allowed.size() < slots) {
            throw FailedException.refused(
                    "Cannot pin %d slots to cores of their own.".formatted(slots),
                    "This process may use %d.".formatted(allowed.size()),
                    "Lower --slots, or use a larger host.");
        }
        return allowed.subList(0, slots);
    }

    private void add(SharingLayout layout, List<SharingRun> runs) {
        var name = layout.name();
        var title = layout.title();
        report.single(
                name + "UtilizationPercent", title + ": utilization", 100 * median(runs, SharingRun::utilization), "%");
        report.single(name + "MakespanSeconds", title + ": all jobs", median(runs, SharingRun::makespan), "s");
        report.single(
                name + engine.title() + "JobSeconds",
                title + ": mean %s job".formatted(engine.title()),
                median(runs, run -> run.meanJobSeconds(SharingRun.Task::onEngine)),
                "s");
        report.single(
                name + "BatchJobSeconds",
                title + ": mean batch job",
                median(runs, run -> run.meanJobSeconds(task -> !task.onEngine())),
                "s");
    }

    private void addWithRange(String field, String title, List<Double> values, String unit) {
        report.single(field, title, median(values), unit);
        report.single(field + "Min", title + ": least", Collections.min(values), unit);
        report.single(field + "Max", title + ": most", Collections.max(values), unit);
    }

    private static double median(List<SharingRun> runs, ToDoubleFunction<SharingRun> figure) {
        return median(runs.stream().map(figure::applyAsDouble).toList());
    }

    /** Of an even number of values, returns the higher middle one. */
    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
