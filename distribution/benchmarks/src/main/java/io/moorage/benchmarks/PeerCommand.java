package io.moorage.benchmarks;

import io.moorage.benchmarks.peer.KubernetesBenchmark;
import io.moorage.benchmarks.peer.NetworkNamespace;
import io.moorage.benchmarks.peer.NomadBenchmark;
import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.scale.Shape;
import io.moorage.cli.client.FailedException;
import io.moorage.codec.DiskFiles;
import io.moorage.server.process.StartCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

/** {@code moor bench peer}. It runs itself again in a network namespace, unless it is in a closed one. */
@Command(name = "peer", description = "Compare speed and memory with Nomad or Kubernetes.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class PeerCommand implements Callable<Integer> {

    @ParentCommand
    private BenchVerb parent;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "PEER", description = "nomad or kubernetes, whose programs must be on PATH")
    private String peer;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "nomad: starts of each system, in turn without and with TLS (default: 10)")
    private int rounds = 10;

    @Option(
            names = "--tasks",
            paramLabel = "N",
            description = "nomad: tasks for the memory per task; 0 omits it (default: 30)")
    private int tasks = 30;

    @Option(
            names = "--moor",
            paramLabel = "MOOR",
            description = "nomad: the launcher to measure, such as that of an unpacked release (default: this one)")
    private Optional<Path> moor = Optional.empty();

    @Option(names = "--nodes", paramLabel = "N", description = "kubernetes: simulated nodes (default: 1000)")
    private int nodes = 1_000;

    @Option(names = "--workloads", paramLabel = "N", description = "kubernetes: services (default: 1000)")
    private int workloads = 1_000;

    @Option(
            names = "--sizes",
            paramLabel = "N",
            split = ",",
            description = "kubernetes: tasks of each run (default: 10 and 50 per workload)")
    private List<Integer> sizes = List.of();

    @Option(names = "--settle", paramLabel = "SECONDS", description = "idle time before memory is read (default: 10)")
    private int settleSeconds = 10;

    @Option(names = "--data", paramLabel = "DIR", description = "data directory (default: a temporary directory)")
    private Optional<Path> data = Optional.empty();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (rounds < 1 || tasks < 0 || settleSeconds < 0) {
            throw invalid("--rounds must be at least 1, and --tasks and --settle at least 0.");
        }
        return switch (peer) {
            case "nomad" -> nomad();
            case "kubernetes" -> kubernetes();
            default -> throw invalid("Unknown peer '%s'. Use nomad or kubernetes.".formatted(peer));
        };
    }

    private int nomad() throws IOException, InterruptedException {
        rejectOptions("--nodes", "--workloads", "--sizes");
        var measured = moor.orElseGet(PeerCommand::launcher).toAbsolutePath();
        if (!Files.isRegularFile(measured)) {
            throw invalid(
                    "'%s' is not a file. Name the 'moor' of an unpacked release with --moor.".formatted(measured));
        }
        boolean cached = moor.isEmpty()
                && System.getProperty("moorage.up.flags", "").lines().anyMatch(StartCache::maps);
        var setup = new NomadBenchmark.Setup(
                measured,
                Optional.of(parent.invocation().moorHome().resolve("cache")).filter(any -> cached),
                onPath("nomad", "Nomad", "Install Nomad, for example from conda-forge."),
                Duration.ofSeconds(settleSeconds),
                tasks,
                parent.tls());
        return inNamespace((folder, report) -> new NomadBenchmark(setup, report).measure(folder, rounds));
    }

    private int kubernetes() throws IOException, InterruptedException {
        rejectOptions("--rounds", "--tasks", "--moor");
        if (!parent.tls()) {
            throw invalid("Kubernetes always uses TLS. Remove --no-tls.");
        }
        if (nodes < 1 || workloads < 1 || sizes.stream().anyMatch(size -> size < 1 || size % workloads != 0)) {
            throw invalid("Specify at least one node and one workload, and sizes that are multiples of --workloads.");
        }
        var shapes = (sizes.isEmpty() ? List.of(10 * workloads, 50 * workloads) : sizes)
                .stream()
                        .distinct()
                        .map(size -> new Shape(nodes, workloads, size / workloads, Shape.Kind.service, 0, Set.of()))
                        .toList();
        var executables = new HashMap<String, String>();
        for (var name : KubernetesBenchmark.PROGRAMS) {
            executables.put(
                    name,
                    onPath(
                            name,
                            "Kubernetes",
                            "Install kubernetes-server, etcd and openssl, for example from conda-forge."));
        }
        return inNamespace((folder, report) -> {
            report.put("nodes", nodes);
            report.put("workloads", workloads);
            new KubernetesBenchmark(executables, Duration.ofSeconds(settleSeconds), parent.invocation(), report)
                    .measure(folder, shapes);
        });
    }

    private int inNamespace(Comparison comparison) throws IOException, InterruptedException {
        if (!NetworkNamespace.isClosed()) {
            var command = new ArrayList<>(List.of(launcher().toString()));
            command.addAll(spec.root().commandLine().getParseResult().originalArgs());
            return NetworkNamespace.run(command);
        }
        var report = new Report(parent.invocation(), "peer");
        parent.tls(report);
        var folder = data.isPresent()
                ? Files.createTempDirectory(Files.createDirectories(data.get().toAbsolutePath()), "")
                : Files.createTempDirectory("moor-bench-");
        try {
            comparison.measure(folder, report);
        } finally {
            if (data.isEmpty()) {
                DiskFiles.deleteTree(folder);
            }
        }
        report.print();
        return CommandLine.ExitCode.OK;
    }

    private void rejectOptions(String... options) {
        for (var option : options) {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw invalid("%s does not apply to the peer '%s'.".formatted(option, peer));
            }
        }
    }

    private String onPath(String program, String system, String fix) {
        return Stream.of(parent.invocation().variable("PATH").orElse("").split(":", -1))
                .map(directory -> Path.of(directory, program).toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .orElseThrow(() -> FailedException.refused(
                        "Cannot compare with %s.".formatted(system),
                        "There is no '%s' on PATH.".formatted(program),
                        fix))
                .toString();
    }

    private ParameterException invalid(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private static Path launcher() {
        return Path.of(System.getProperty("moorage.launcher", "moor"));
    }

    private interface Comparison {
        void measure(Path folder, Report report) throws IOException, InterruptedException;
    }
}
