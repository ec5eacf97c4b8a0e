package io.moorage.benchmarks;

import io.moorage.benchmarks.peer.NetworkNamespace;
import io.moorage.benchmarks.peer.NomadBenchmark;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.FailedException;
import io.moorage.codec.DiskFiles;
import io.moorage.server.process.StartCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code moor bench peer nomad}. It runs itself again in a network namespace, unless it is in a closed one. */
@Command(name = "peer", description = "Compare commands, starts, launches and memory with Nomad.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class PeerCommand implements Callable<Integer> {

    @ParentCommand
    private BenchVerb parent;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "PEER", description = "nomad, which must be on PATH")
    private String peer;

    @Option(names = "--rounds", paramLabel = "N", description = "starts of each system (default: 5)")
    private int rounds = 5;

    @Option(
            names = "--tasks",
            paramLabel = "N",
            description = "tasks for the memory per task; 0 omits it (default: 30)")
    private int tasks = 30;

    @Option(names = "--settle", paramLabel = "SECONDS", description = "idle time before memory is read (default: 10)")
    private int settleSeconds = 10;

    @Option(names = "--data", paramLabel = "DIR", description = "data directory (default: a temporary directory)")
    private Optional<Path> data = Optional.empty();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!peer.equals("nomad")) {
            throw new ParameterException(spec.commandLine(), "Unknown peer '%s'. Use nomad.".formatted(peer));
        }
        if (rounds < 1 || tasks < 0 || settleSeconds < 0) {
            throw new ParameterException(
                    spec.commandLine(), "--rounds must be at least 1, and --tasks and --settle at least 0.");
        }
        var caches = parent.invocation().moorHome().resolve("cache");
        var setup = new NomadBenchmark.Setup(
                launcher(), caches, nomad(), Duration.ofSeconds(settleSeconds), tasks, parent.tls());
        if (!NetworkNamespace.isClosed()) {
            return runInNamespace(setup.launcher());
        }
        var report = new Report(parent.invocation(), "peer");
        parent.tls(report);
        var folder = data.isPresent()
                ? Files.createTempDirectory(Files.createDirectories(data.get().toAbsolutePath()), "")
                : Files.createTempDirectory("moor-bench-");
        try {
            new NomadBenchmark(setup, report).measure(folder, rounds);
        } finally {
            if (data.isEmpty()) {
                DiskFiles.deleteTree(folder);
            }
        }
        report.print();
        return CommandLine.ExitCode.OK;
    }

    private int runInNamespace(Path launcher) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(launcher.toString(), "bench", "peer", peer));
        command.addAll(List.of("--rounds=" + rounds, "--tasks=" + tasks, "--settle=" + settleSeconds));
        if (!parent.tls()) {
            command.add("--no-tls");
        }
        data.ifPresent(directory -> command.add("--data=" + directory));
        return new ProcessBuilder(NetworkNamespace.around(command))
                .inheritIO()
                .start()
                .waitFor();
    }

    private String nomad() {
        return Stream.of(parent.invocation().variable("PATH").orElse("").split(":", -1))
                .map(directory -> Path.of(directory, "nomad").toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .orElseThrow(() -> FailedException.refused(
                        "Cannot compare with Nomad.",
                        "There is no 'nomad' on PATH.",
                        "Install Nomad, for example from conda-forge."))
                .toString();
    }

    private static Path launcher() {
        if (System.getProperty("moorage.up.flags", "").lines().noneMatch(StartCache::maps)) {
            throw FailedException.refused(
                    "Cannot compare with Nomad.",
                    "This build has no startup cache, or the launcher did not start the benchmark.",
                    "Run 'moor cache', then the benchmark again.");
        }
        return Path.of(System.getProperty("moorage.launcher", "moor"));
    }
}
