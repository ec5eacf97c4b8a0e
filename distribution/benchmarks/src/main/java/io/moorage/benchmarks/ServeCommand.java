package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.peer.NetworkNamespace;
import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.serve.ServeBenchmark;
import io.moorage.benchmarks.serve.ServeDownloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code moor bench serve}. After its downloads, it runs itself again in a network namespace, because Ray probes cloud metadata. */
@Command(
        name = "serve",
        description =
                "Compare waking and scaling a model with Ray Serve. Downloads both, and needs Python 3.11 or newer with venv, curl, nginx and wrk.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class ServeCommand implements Callable<Integer> {
    @ParentCommand
    private BenchVerb parent;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--cases",
            split = ",",
            paramLabel = "NAME",
            description = "wake, step, proxy, or defaults for the step with Ray's defaults (default: the first three)")
    private List<ServeBenchmark.Case> cases = new ArrayList<>();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "steps in load; wakes and the proxy's runs are multiples of it (default: 3)")
    private int rounds = 3;

    @Option(names = "--against", paramLabel = "MOOR", description = "compare the proxy with that of this launcher")
    private Optional<Path> against = Optional.empty();

    @Option(names = "--data", paramLabel = "DIR", description = "data directory (default: a temporary directory)")
    private Optional<Path> data = Optional.empty();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (rounds < 1 || rounds > 100) {
            throw new ParameterException(spec.commandLine(), "Specify 1 to 100 rounds.");
        }
        if (against.isPresent() && !Files.isRegularFile(against.get())) {
            throw new ParameterException(
                    spec.commandLine(), "'%s' is not a file. Specify another build's 'moor'.".formatted(against.get()));
        }
        var report = new Report(parent.invocation(), "serve");
        var downloads = ServeDownloads.complete(parent.invocation(), report);
        if (!NetworkNamespace.isClosed()) {
            return NetworkNamespace.run(again());
        }
        report.put("rounds", rounds);
        try (var cluster = BenchCluster.in(data, parent.invocation(), parent.tls(report))) {
            new ServeBenchmark(cluster, downloads, rounds, report)
                    .measure(cases.isEmpty() ? ServeBenchmark.Case.usual() : EnumSet.copyOf(cases), against);
        }
        report.print();
        return 0;
    }

    private List<String> again() {
        var launcher = System.getProperty("moorage.launcher", "moor");
        var command = new ArrayList<>(List.of(launcher, "bench", "serve", "--rounds=" + rounds));
        cases.forEach(each -> command.add("--cases=" + each));
        against.ifPresent(other -> command.add("--against=" + other.toAbsolutePath()));
        data.ifPresent(directory -> command.add("--data=" + directory));
        if (!parent.tls()) {
            command.add("--no-tls");
        }
        return command;
    }
}
