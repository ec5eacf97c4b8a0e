package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.cluster.BenchGitea;
import io.moorage.benchmarks.frameworks.PushBenchmark;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import java.nio.file.Files;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench push}. */
@Command(name = "push", description = "Measure the time from 'git push' of one changed line until the proxy serves it.")
final class PushCommand extends BenchCommand.WithData {
    @Option(
            names = "--gitea",
            paramLabel = "PROGRAM",
            defaultValue = "gitea",
            description = "the git server to start (default: gitea)")
    private String program = "";

    @Option(names = "--count", paramLabel = "N", defaultValue = "5", description = "pushes of each sort (default: 5)")
    private int count;

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        if (count < 1) {
            throw invalid("Specify at least 1 push.");
        }
        report.put("count", count);
        try (var cluster = BenchCluster.in(data, invocation(), tls(report))) {
            // Otherwise a repository's code runs as a role's user, to which this agent cannot switch.
            var policy = Files.writeString(
                    cluster.folder().resolve("policy.json"), "{\"roles\": {\"*\": {\"unrestricted\": true}}}");
            cluster.startWithResources("cpus:4;mem:4096;disk:8192", "--launch-policy=" + policy);
            try (var gitea = new BenchGitea(program, invocation().err())) {
                gitea.start(cluster.authority().orElse(""));
                new PushBenchmark(cluster, gitea, report, count).measure();
            }
        }
    }
}
