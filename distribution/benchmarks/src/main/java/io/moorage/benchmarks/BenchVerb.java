package io.moorage.benchmarks;

import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.Invocation;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code moor bench NAME}. */
@Command(
        name = "bench",
        synopsisSubcommandLabel = "NAME",
        subcommands = {
            AddressesCommand.class,
            ColocationCommand.class,
            ConsoleBenchmark.class,
            CronCommand.class,
            ExecutorCommand.class,
            FailoverCommand.class,
            FirewallCommand.class,
            GridCommand.class,
            IngressCommand.class,
            IsolatorCommand.class,
            LagCommand.class,
            LaunchCommand.class,
            MillionCommand.class,
            OffersCommand.class,
            OperatorCommand.class,
            ReleasesCommand.class,
            PushCommand.class,
            PeerCommand.class,
            PluginsCommand.class,
            PoolsCommand.class,
            PythonCommand.class,
            RebuildCommand.class,
            RehearseCommand.class,
            RestartCommand.class,
            SavingsCommand.class,
            ServeCommand.class,
            ServicesCommand.class,
            SharingCommand.class,
            SimulateCommand.class,
            StartCommand.class,
            StateCommand.class,
            SteadyCommand.class,
            TasksBenchmark.class,
            HistoryBenchmark.class,
            TenancyCommand.class,
            TlsCommand.class,
            AuthenticationCommand.class,
            TraefikCommand.class,
            TransferCommand.class,
            VolumesCommand.class,
            WireCommand.class,
            WorkdirBenchmark.class
        },
        description = "Benchmark a dedicated cluster on this host. The last output line is a JSON object.")
public final class BenchVerb implements Callable<Integer> {
    private final Invocation invocation;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "show this help")
    private boolean help;

    @Option(names = "--no-tls", scope = ScopeType.INHERIT, description = "start any cluster without TLS and tokens")
    private boolean noTls;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    public BenchVerb(Invocation invocation) {
        this.invocation = invocation;
    }

    Invocation invocation() {
        return invocation;
    }

    boolean tls() {
        return !noTls;
    }

    /** Returns whether the cluster gets TLS and a token, and records that in the report. */
    boolean tls(Report report) {
        report.put("cluster", noTls ? "plain" : "tls");
        return tls();
    }

    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "Specify a benchmark: " + String.join(", ", names(spec)));
    }

    private static Iterable<String> names(CommandSpec spec) {
        return spec.subcommands().keySet();
    }
}
