package io.moorage.benchmarks;

import io.moorage.benchmarks.images.RebuildBenchmark;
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

/** {@code moor bench rebuild}. It runs itself again in a network namespace, where it starts a Docker engine. */
@Command(
        name = "rebuild",
        description =
                "Measure the time from a one-line change to the new image's first response, beside Docker alone. Needs root, dockerd and a static busybox.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class RebuildCommand implements Callable<Integer> {
    @ParentCommand
    private BenchVerb parent;

    @Spec
    private CommandSpec spec;

    @Option(names = "--rounds", paramLabel = "N", description = "changes on each side (default: 5)")
    private int rounds = 5;

    @Option(names = "--team", description = "build as a team, which needs Buildah and nftables")
    private boolean team;

    @Option(names = "--in-namespace", hidden = true)
    private boolean inNamespace;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (rounds < 1 || rounds > 100) {
            throw new ParameterException(spec.commandLine(), "Specify 1 to 100 rounds.");
        }
        var launcher = System.getProperty("moorage.launcher", "moor");
        if (!inNamespace || !NetworkNamespace.isClosed()) {
            return NetworkNamespace.run(
                    List.of(launcher, "bench", "rebuild", "--in-namespace", "--rounds=" + rounds, "--team=" + team));
        }
        var report = new Report(parent.invocation(), team ? "rebuild-team" : "rebuild");
        var home = Files.createTempDirectory("moor-bench-");
        try {
            new RebuildBenchmark(launcher, home, team, report).measure(rounds);
        } finally {
            DiskFiles.deleteTree(home);
        }
        report.print();
        return 0;
    }
}
