package io.moorage.benchmarks;

import io.moorage.benchmarks.ingress.FirewallBenchmark;
import io.moorage.benchmarks.ingress.TeamContainerBenchmark;
import io.moorage.benchmarks.ingress.Wrk;
import io.moorage.benchmarks.peer.NetworkNamespace;
import io.moorage.benchmarks.report.Report;
import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code moor bench firewall}. It runs itself again in a network namespace, so that the host's firewall stays as it is. */
@Command(
        name = "firewall",
        description = "Measure the throughput that protecting services costs. Needs root, nftables, nginx and wrk.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class FirewallCommand implements Callable<Integer> {
    @ParentCommand
    private BenchVerb parent;

    @Spec
    private CommandSpec spec;

    @Option(names = "--rounds", paramLabel = "N", description = "runs with and without the rules (default: 10)")
    private int rounds = 10;

    @Option(names = "--seconds", paramLabel = "N", description = "length of a run (default: 2)")
    private int seconds = 2;

    @Option(
            names = "--containers",
            description = "measure a team's confined container instead, including its start; needs dockerd")
    private boolean containers;

    @Option(names = "--in-namespace", hidden = true)
    private boolean inNamespace;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (rounds < 1 || rounds > 100 || seconds < 1 || seconds > 600) {
            throw new ParameterException(spec.commandLine(), "Specify 1 to 100 rounds and 1 to 600 seconds.");
        }
        var launcher = System.getProperty("moorage.launcher", "moor");
        if (!inNamespace || !NetworkNamespace.isClosed()) {
            var again = List.of(
                    launcher,
                    "bench",
                    "firewall",
                    "--in-namespace",
                    "--rounds=" + rounds,
                    "--seconds=" + seconds,
                    "--containers=" + containers);
            return new ProcessBuilder(NetworkNamespace.around(again))
                    .inheritIO()
                    .start()
                    .waitFor();
        }
        var report = new Report(parent.invocation(), containers ? "firewall-containers" : "firewall");
        report.put("rounds", rounds);
        report.put("seconds", seconds);
        var home = Files.createTempDirectory("moor-bench-");
        try {
            var wrk = new Wrk(64, seconds);
            if (containers) {
                new TeamContainerBenchmark(launcher, home, report).measure(wrk, rounds);
            } else {
                new FirewallBenchmark(launcher, home, report).measure(wrk, rounds);
            }
        } finally {
            DiskFiles.deleteTree(home);
        }
        report.print();
        return 0;
    }
}
