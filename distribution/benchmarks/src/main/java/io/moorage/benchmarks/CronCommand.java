package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.frameworks.CronBenchmark;
import io.moorage.benchmarks.frameworks.QuartzPeer;
import io.moorage.benchmarks.frameworks.ScheduleHeap;
import io.moorage.benchmarks.report.Report;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench cron}. */
@Command(
        name = "cron",
        description =
                "Compare cron with Quartz: latency of jobs due in the same second on simulated agents, and memory per schedule.")
final class CronCommand extends BenchCommand.WithData {
    @Option(
            names = "--jobs",
            paramLabel = "N",
            defaultValue = "20000",
            description = "number of jobs due at once (default: 20000)")
    private int jobs;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "3",
            description = "number of one-minute rounds after the first (default: 3)")
    private int rounds;

    @Option(
            names = "--agents",
            paramLabel = "N",
            defaultValue = "40",
            description = "number of simulated agents (default: 40)")
    private int agents;

    @Option(
            names = "--schedules",
            paramLabel = "N",
            defaultValue = "1000000",
            description = "number of schedules for the memory measurement (default: 1000000)")
    private int schedules;

    @Override
    void measure(Report report) throws Exception {
        if (Stream.of(jobs, rounds, agents, schedules).anyMatch(number -> number < 1)) {
            throw invalid("All numeric options of 'moor bench cron' must be at least 1.");
        }
        report.put("jobs", jobs);
        report.put("rounds", rounds);
        report.put("agents", agents);
        report.put("schedules", schedules);
        report.put("quartzThreads", QuartzPeer.THREADS);
        try (var master = BenchMaster.start(data, invocation(), tls(report))) {
            new CronBenchmark(master, report, jobs).measure(rounds, agents);
        }
        new ScheduleHeap(report, schedules).measure();
    }
}
