package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.cluster.FirstLines;
import io.moorage.benchmarks.cluster.TaskEvents;
import io.moorage.benchmarks.peer.ReleaseBenchmark;
import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.servers.StartBenchmark;
import io.moorage.benchmarks.tasks.DockerBenchmark;
import io.moorage.benchmarks.tasks.LaunchBenchmark;
import io.moorage.server.agent.RuntimeChoice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench launch}. */
@Command(name = "launch", description = "Measure how long it takes to launch a task and to replace a killed task.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class LaunchCommand extends BenchCommand.WithData {
    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "200",
            description = "number of launches (default: 200)")
    private int count;

    @Option(
            names = "--runtime",
            paramLabel = "RUNTIME",
            defaultValue = "process",
            description = "process, docker (alternates with 'docker run' for comparison), or auto (both)")
    private RuntimeChoice runtime;

    @Option(names = "--podman", description = "measure the plugin podman beside 'podman run', instead of processes")
    private boolean podman;

    @Option(
            names = "--against",
            paramLabel = "MOOR",
            description = "only compare process launches with the release that this launcher starts")
    private Optional<Path> against = Optional.empty();

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        report.put("count", count);
        try (var cluster = BenchCluster.in(data, invocation(), tls(report))) {
            if (against.isPresent()) {
                var own = Path.of(System.getProperty("moorage.launcher", "moor"));
                new ReleaseBenchmark(own, against.get().toAbsolutePath(), tls(report), report)
                        .measure(cluster.folder(), count);
                return;
            }
            new StartBenchmark(cluster, report).measure(runtime);
            try (var events = new TaskEvents(cluster.master());
                    var lines = new FirstLines(cluster.folder())) {
                if (podman) {
                    new DockerBenchmark(cluster, events, report, true).measure(count);
                } else if (runtime != RuntimeChoice.docker) {
                    new LaunchBenchmark(cluster, events, lines, report).measure(count);
                }
                if (runtime != RuntimeChoice.process) {
                    new DockerBenchmark(cluster, events, report, false).measure(count);
                }
            }
            cluster.reportUsage(runtime, report);
        }
    }
}
