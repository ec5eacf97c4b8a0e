package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.cluster.TaskEvents;
import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.tasks.SteadyBenchmark;
import io.moorage.server.agent.RuntimeChoice;
import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench steady}. */
@Command(name = "steady", description = "Measure the steady-state memory and CPU overhead of running tasks.")
final class SteadyCommand extends BenchCommand.WithData {
    @Option(names = "--tasks", paramLabel = "N", defaultValue = "300", description = "number of tasks (default: 300)")
    private int tasks;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "60",
            description = "measurement time in seconds (default: 60)")
    private int seconds;

    @Option(
            names = "--check-every",
            paramLabel = "SECONDS",
            defaultValue = "0",
            description = "seconds between TCP health checks of each task (default: 0, disabled)")
    private int checkSeconds;

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        report.put("tasks", tasks);
        report.put("seconds", seconds);
        report.put("checkEverySeconds", checkSeconds);
        try (var cluster = BenchCluster.in(data, invocation(), tls(report))) {
            cluster.start(RuntimeChoice.process);
            try (var events = new TaskEvents(cluster.master())) {
                new SteadyBenchmark(cluster, events, report)
                        .measure(new SteadyBenchmark.Load(
                                tasks, Duration.ofSeconds(seconds), Duration.ofSeconds(checkSeconds)));
            }
        }
    }
}
