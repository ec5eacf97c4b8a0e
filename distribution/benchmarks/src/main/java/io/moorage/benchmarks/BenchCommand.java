package io.moorage.benchmarks;

import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.Invocation;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** A subcommand of {@code moor bench} that fills one report. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
abstract class BenchCommand implements Callable<Integer> {
    @ParentCommand
    private BenchVerb parent;

    @Spec
    private CommandSpec spec;

    /** A benchmark whose cluster needs a data directory. */
    abstract static class WithData extends BenchCommand {
        @Option(names = "--data", paramLabel = "DIR", description = "data directory (default: a temporary directory)")
        Optional<Path> data = Optional.empty();
    }

    abstract void measure(Report report) throws Exception;

    @Override
    public final Integer call() throws Exception {
        var report = new Report(invocation(), spec.name());
        measure(report);
        report.print();
        return 0;
    }

    final Invocation invocation() {
        return parent.invocation();
    }

    final boolean tls(Report report) {
        return parent.tls(report);
    }

    final ParameterException invalid(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
