package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.offers.SharingBenchmark;
import io.moorage.benchmarks.offers.SharingEngine;
import io.moorage.benchmarks.offers.SharingPlot;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** The options of {@code moor bench sharing}. */
@Command(
        name = "sharing",
        description = "Compare an engine's jobs and batch jobs on static partitions and on one shared pool.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class SharingCommand implements Callable<Integer> {
    @ParentCommand
    private BenchVerb parent;

    @Spec
    private CommandSpec spec;

    @Option(names = "--engine", paramLabel = "NAME", defaultValue = "ray", description = "ray or slurm (default: ray)")
    private SharingEngine engine;

    @Option(names = "--slots", paramLabel = "N", defaultValue = "2", description = "CPUs, an even number (default: 2)")
    private int slots;

    @Option(names = "--jobs", paramLabel = "N", defaultValue = "4", description = "number of jobs (default: 4)")
    private int jobs;

    @Option(names = "--tasks", paramLabel = "N", defaultValue = "28", description = "tasks per job (default: 28)")
    private int tasks;

    @Option(
            names = "--gap",
            paramLabel = "SECONDS",
            defaultValue = "18",
            description = "time between jobs (default: 18)")
    private int gap;

    @Option(names = "--pairs", paramLabel = "N", defaultValue = "3", description = "pairs of runs (default: 3)")
    private int pairs;

    @Option(names = "--plot", paramLabel = "FILE", description = "write a plot as SVG")
    private Optional<Path> plot;

    @Option(names = "--data", paramLabel = "DIR", description = "data directory (default: a temporary directory)")
    private Optional<Path> data;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (slots < 2 || slots % 2 != 0 || jobs < 2 || tasks < 1 || gap < 0 || pairs < 1) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--slots must be even. The minimums are --slots 2, --jobs 2, --tasks 1, --gap 0 and --pairs 1.");
        }
        var report = new Report(parent.invocation(), "sharing");
        report.put("engine", engine.name());
        report.put("slots", slots);
        report.put("jobs", jobs);
        report.put("tasks", tasks);
        report.put("gapSeconds", gap);
        report.put("pairs", pairs);
        try (var cluster = BenchCluster.in(data, parent.invocation(), parent.tls(report))) {
            var runs = new SharingBenchmark(cluster, report, engine, slots, jobs, tasks, gap).measure(pairs);
            report.print();
            if (plot.isPresent()) {
                Files.writeString(plot.get(), SharingPlot.of(engine, runs));
            }
        }
        return 0;
    }
}
