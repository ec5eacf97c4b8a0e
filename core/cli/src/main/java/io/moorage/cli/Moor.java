package io.moorage.cli;

import io.moorage.cli.agents.AgentOrderVerb;
import io.moorage.cli.agents.AgentsVerb;
import io.moorage.cli.agents.DrainVerb;
import io.moorage.cli.alerts.AlertsVerb;
import io.moorage.cli.client.ClientArchive;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.ProcessLocale;
import io.moorage.cli.client.WarmUp;
import io.moorage.cli.command.Failures;
import io.moorage.cli.command.FlagSources;
import io.moorage.cli.command.Verb;
import io.moorage.cli.events.EventsVerb;
import io.moorage.cli.explain.ExplainVerb;
import io.moorage.cli.frameworks.FrameworksVerb;
import io.moorage.cli.help.CommandOverview;
import io.moorage.cli.help.HelpVerb;
import io.moorage.cli.login.ConnectVerb;
import io.moorage.cli.login.LoginVerb;
import io.moorage.cli.login.LogoutVerb;
import io.moorage.cli.maintenance.MaintenanceVerb;
import io.moorage.cli.membership.ClusterVerb;
import io.moorage.cli.membership.MastersVerb;
import io.moorage.cli.migration.ImportVerb;
import io.moorage.cli.rebalance.RebalanceVerb;
import io.moorage.cli.roles.PriorityVerb;
import io.moorage.cli.roles.QuotaVerb;
import io.moorage.cli.roles.ReserveVerb;
import io.moorage.cli.roles.ResourceVerb;
import io.moorage.cli.roles.SharesVerb;
import io.moorage.cli.roles.WeightVerb;
import io.moorage.cli.secrets.SecretVerb;
import io.moorage.cli.tasks.ExecVerb;
import io.moorage.cli.tasks.FilesVerb;
import io.moorage.cli.tasks.LogsVerb;
import io.moorage.cli.tasks.MetricsVerb;
import io.moorage.cli.tasks.PortForwardVerb;
import io.moorage.cli.tasks.SignalVerb;
import io.moorage.cli.tasks.TopVerb;
import io.moorage.cli.usage.UsageVerb;
import io.moorage.cli.volumes.VolumeVerb;
import io.moorage.cli.workdir.BundlesVerb;
import io.moorage.cli.workdir.StoreVerb;
import io.moorage.cli.workload.DescribeVerb;
import io.moorage.cli.workload.FieldsVerb;
import io.moorage.cli.workload.KillVerb;
import io.moorage.cli.workload.PsVerb;
import io.moorage.cli.workload.RmVerb;
import io.moorage.cli.workload.RunVerb;
import io.moorage.cli.workload.ScaleVerb;
import io.moorage.cli.workload.convert.ConvertVerb;
import io.moorage.cli.workload.deployments.DeploymentControlVerb;
import io.moorage.cli.workload.deployments.DeploymentsVerb;
import io.moorage.cli.workload.deployments.DiffVerb;
import io.moorage.cli.workload.deployments.HistoryVerb;
import io.moorage.cli.workload.deployments.RestartVerb;
import io.moorage.cli.workload.deployments.RollbackVerb;
import io.moorage.cli.workload.kind.ActionVerb;
import io.moorage.cli.workload.local.BatchRunVerb;
import io.moorage.cli.workload.local.BatchVerb;
import io.moorage.cli.workload.local.InitVerb;
import io.moorage.cli.workload.local.JobsVerb;
import io.moorage.cli.workload.local.PoolVerb;
import io.moorage.hosting.HostTimeZones;
import io.moorage.trust.HostCertificates;
import io.moorage.trust.NativeCrypto;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line. */
@Command(name = "moor")
public final class Moor {
    private static final int USAGE_WIDTH = 120;
    private static final String BATCH_RUN = "batch run";

    /** Each also needs a line in {@code help/commands.txt}. */
    private static final Map<String, Function<Invocation, Object>> VERBS = verbs();

    /** These run without picocli if they have no arguments, because its reading of annotations takes a third of their time. */
    static final List<String> COMPLETE_WITHOUT_ARGUMENTS =
            List.of("agents", "frameworks", "jobs", "masters", "shares", "top");

    /** The commands that run plugins, which need the host's certificates and time zones. */
    private static final List<String> PLUGIN_HOSTS = List.of("up", "master", "agent", "plugin");

    /** Also initializes logging, which takes as long as picocli needs to describe the command meanwhile. */
    private static CompletableFuture<Void> hostSetup = CompletableFuture.completedFuture(null);

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "show this help")
    private boolean help;

    private Moor() {}

    public static void main(String[] args) {
        if (args.length > 0 && PLUGIN_HOSTS.contains(args[0])) {
            hostSetup = CompletableFuture.runAsync(Moor::setUpHost, task -> new Thread(task, "host-setup").start());
        }
        // picocli would open every jar to look for Groovy, and load JDBC.
        System.setProperty("picocli.disable.closures", "true");
        System.setProperty("picocli.converters.excludes", "java.sql.*");
        var invocation = Invocation.ofThisProcess();
        var cache = ClientCache.ofThisProcess();
        cache.ifPresent(any -> WarmUp.start(invocation, true));
        int code = run(invocation, args);
        cache.ifPresent(present -> present.createUnlessUsed(invocation.clock().instant()));
        System.exit(code);
    }

    private static void setUpHost() {
        NativeCrypto.install();
        HostCertificates.install();
        HostTimeZones.install();
    }

    /** Runs one command line in this process and gives its exit code. */
    public static int run(Invocation invocation, String... args) {
        try {
            ProcessLocale.checkArguments(args);
            return execute(invocation, args);
        } catch (FailedException failed) {
            return Failures.print(failed, false, invocation).code();
        }
    }

    private static int execute(Invocation invocation, String... given) {
        if (given.length == 1 && COMPLETE_WITHOUT_ARGUMENTS.contains(given[0])) {
            return callWithDefaults(Objects.requireNonNull(VERBS.get(given[0])), invocation.withArguments(given));
        }
        if (given.length == 2 && given[0].equals("run") && !given[1].startsWith("-") && !given[1].startsWith("@")) {
            return callWithDefaults(same -> new RunVerb(same, given[1]), invocation.withArguments(given));
        }
        String[] args = given.length == 0 ? new String[] {"help"} : given;
        if (args.length > 1 && VERBS.containsKey(args[0] + " " + args[1])) {
            // A command of two words has its own options, whereas other second words are positional arguments.
            args = Arrays.copyOfRange(args, 1, args.length);
            args[0] = given[0] + " " + given[1];
        }
        var named = args[args[0].equals("help") && args.length > 1 ? 1 : 0];
        if (ClientArchive.lacks(named)) {
            ClientArchive.reject(
                    "run 'moor %s'".formatted(named),
                    "Run it from the release archive or the Debian package, on Linux.");
        }
        CommandLine line = commandLine(invocation.withArguments(args), args[0], namesKind(args));
        CommandLine command = line.getSubcommands().get(args[0]);
        hostSetup.join();
        return line.execute(
                command != null && command.getCommand() instanceof FlagSources sources
                        ? sources.prepare(command, args)
                        : args);
    }

    /** Returns whether the first word may be a kind of workload. */
    private static boolean namesKind(String... args) {
        return VERBS.containsKey(args[0]) ? PoolVerb.leavesToKind(args) : args[0].matches("[a-z][a-z0-9-]*");
    }

    private static FailedException unknownCommand(String name) {
        return FailedException.usage(
                "Unknown command '%s'.".formatted(name),
                "Available commands: " + String.join(", ", names()),
                "Run 'moor help' for usage.");
    }

    private static int callWithDefaults(Function<Invocation, Object> verb, Invocation invocation) {
        try {
            return ((Verb) verb.apply(invocation)).call();
        } catch (InterruptedException | RuntimeException broken) {
            return bug(broken, invocation);
        }
    }

    /** With the one verb that is asked for, because describing all of them costs more time than most verbs take. */
    private static CommandLine commandLine(Invocation invocation, String asked, boolean kind) {
        var line = new CommandLine(new Moor());
        if (kind) {
            line.addSubcommand(
                    asked,
                    new ActionVerb(
                            invocation,
                            asked,
                            () -> VERBS.containsKey(asked) ? Optional.empty() : Optional.of(unknownCommand(asked))));
        } else if (isInstalled(asked) && !asked.equals("help")) {
            line.addSubcommand(asked, command(asked, invocation));
        } else {
            commands(invocation).forEach(line::addSubcommand);
            CommandOverview.install(line);
        }
        line.setUsageHelpWidth(USAGE_WIDTH);
        // In "curl -d @file", the file is the task's.
        line.setExpandAtFiles(!asked.equals("exec") && !asked.equals(BATCH_RUN));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setOut(new java.io.PrintWriter(invocation.out(), true));
        line.setErr(new java.io.PrintWriter(invocation.err(), true));
        line.setParameterExceptionHandler((wrong, arguments) -> wrongUsage(wrong, invocation, arguments));
        line.setExecutionExceptionHandler((broken, commandLine, parsed) -> bug(broken, invocation));
        return line;
    }

    /** Returns all commands by name. */
    public static Map<String, CommandLine> commands(Invocation invocation) {
        var commands = new LinkedHashMap<String, CommandLine>();
        names().forEach(name -> commands.put(name, command(name, invocation)));
        return commands;
    }

    private static CommandLine command(String name, Invocation invocation) {
        return new CommandLine(Objects.requireNonNull(VERBS.get(name)).apply(invocation));
    }

    private static List<String> names() {
        return VERBS.keySet().stream().filter(Moor::isInstalled).toList();
    }

    private static boolean isInstalled(String name) {
        return !ClientArchive.lacks(name)
                && (VERBS.get(name) instanceof ExternalCommand external
                        ? external.isInstalled()
                        : VERBS.containsKey(name));
    }

    private static int wrongUsage(CommandLine.ParameterException wrong, Invocation invocation, String... args) {
        var spec = wrong.getCommandLine().getCommandSpec();
        boolean known = spec.parent() != null;
        // picocli repeats the word "option" in its message about an invalid KEY=VALUE.
        String message = (spec.userObject() instanceof FlagSources sources ? sources.origin(wrong) : "")
                + String.valueOf(wrong.getMessage()).replace("option option ", "option ");
        var failed = known
                ? FailedException.usage(
                        "Invalid arguments for '%s'.".formatted(spec.qualifiedName()),
                        message + (message.endsWith(".") ? "" : "."),
                        "Run '%s --help' for usage.".formatted(spec.qualifiedName()))
                : unknownCommand(args[0]);
        return Failures.print(failed, List.of(args).contains("json"), invocation)
                .code();
    }

    /** No stack trace for people who did nothing wrong, unless they ask. */
    static int bug(Exception broken, Invocation invocation) {
        if (broken instanceof FailedException failed) {
            return Failures.print(failed, false, invocation).code();
        }
        if (invocation.variable("MOOR_DEBUG").isPresent()) {
            broken.printStackTrace(invocation.err());
        }
        var failed = FailedException.refused(
                "Internal error.",
                broken.toString(),
                "Rerun with MOOR_DEBUG=1 and include the output in a bug report.");
        return Failures.print(failed, false, invocation).code();
    }

    private static Map<String, Function<Invocation, Object>> verbs() {
        var verbs = new LinkedHashMap<String, Function<Invocation, Object>>();
        verbs.put("init", InitVerb::new);
        verbs.put("fields", FieldsVerb::new);
        verbs.put("convert", ConvertVerb::new);
        verbs.put("run", RunVerb::new);
        verbs.put("ps", PsVerb::new);
        verbs.put("top", TopVerb::new);
        verbs.put("metrics", MetricsVerb::new);
        verbs.put("usage", UsageVerb::new);
        verbs.put("rehearse", new ExternalCommand("io.moorage.replay.cli.RehearseVerb"));
        verbs.put("describe", DescribeVerb::new);
        verbs.put("logs", LogsVerb::new);
        verbs.put("files", FilesVerb::new);
        verbs.put("exec", ExecVerb::new);
        verbs.put("port-forward", PortForwardVerb::new);
        verbs.put("bundles", BundlesVerb::new);
        verbs.put("store", StoreVerb::new);
        verbs.put("scale", ScaleVerb::new);
        verbs.put("rebalance", RebalanceVerb::new);
        verbs.put("restart", RestartVerb::new);
        verbs.put("deployments", DeploymentsVerb::new);
        verbs.put("history", HistoryVerb::new);
        verbs.put("diff", DiffVerb::new);
        verbs.put("rollback", RollbackVerb::new);
        verbs.put("promote", DeploymentControlVerb.Promote::new);
        verbs.put("pause", DeploymentControlVerb.Pause::new);
        verbs.put("resume", DeploymentControlVerb.Resume::new);
        verbs.put("kill", KillVerb::new);
        verbs.put("signal", SignalVerb::new);
        verbs.put("rm", RmVerb::new);
        verbs.put("explain", ExplainVerb::new);
        verbs.put("jobs", JobsVerb::new);
        verbs.put("batch", BatchVerb::new);
        verbs.put(BATCH_RUN, BatchRunVerb::new);
        verbs.put("events", EventsVerb::new);
        verbs.put("plugin", new ExternalCommand("io.moorage.server.plugins.PluginVerb"));
        verbs.put("frameworks", FrameworksVerb::new);
        verbs.put("agents", AgentsVerb::new);
        verbs.put("pool", PoolVerb::new);
        verbs.put("alerts", AlertsVerb::new);
        verbs.put("masters", MastersVerb::new);
        verbs.put("drain", DrainVerb::new);
        verbs.put("mark-gone", AgentOrderVerb.MarkGone::new);
        verbs.put("deactivate", AgentOrderVerb.Deactivate::new);
        verbs.put("reactivate", AgentOrderVerb.Reactivate::new);
        verbs.put("maintenance", MaintenanceVerb::new);
        verbs.put("reserve", ReserveVerb.Reserve::new);
        verbs.put("unreserve", ReserveVerb.Unreserve::new);
        verbs.put("volume", VolumeVerb::new);
        verbs.put("quota", QuotaVerb::new);
        verbs.put("weight", WeightVerb::new);
        verbs.put("resource", ResourceVerb::new);
        verbs.put("shares", SharesVerb::new);
        verbs.put("priority", PriorityVerb::new);
        verbs.put("connect", ConnectVerb::new);
        verbs.put("team", new ExternalCommand("io.moorage.server.teams.TeamVerb"));
        verbs.put("login", LoginVerb::new);
        verbs.put("logout", LogoutVerb::new);
        verbs.put("token", new ExternalCommand("io.moorage.server.tokens.TokenVerb"));
        verbs.put("rules", new ExternalCommand("io.moorage.server.rules.RulesVerb"));
        verbs.put("settings", new ExternalCommand("io.moorage.server.settings.SettingsVerb"));
        verbs.put("secret", SecretVerb::new);
        verbs.put("cluster", ClusterVerb::new);
        verbs.put("backup", new ExternalCommand("io.moorage.server.backup.BackupVerb"));
        verbs.put("restore", new ExternalCommand("io.moorage.server.backup.RestoreVerb"));
        verbs.put("import", ImportVerb::new);
        verbs.put("doctor", new ExternalCommand("io.moorage.server.doctor.DoctorVerb"));
        verbs.put("setup", new ExternalCommand("io.moorage.server.setup.SetupVerb"));
        verbs.put("up", new ExternalCommand("io.moorage.server.up.UpVerb"));
        verbs.put("down", new ExternalCommand("io.moorage.server.up.DownVerb"));
        verbs.put("master", new ExternalCommand("io.moorage.server.master.MasterVerb"));
        verbs.put("agent", new ExternalCommand("io.moorage.server.agent.AgentVerb"));
        verbs.put("proxy", new ExternalCommand("io.moorage.server.discovery.ProxyVerb"));
        verbs.put("ingress", new ExternalCommand("io.moorage.server.discovery.IngressVerb"));
        verbs.put("completion", CompletionVerb::new);
        verbs.put("version", VersionVerb::new);
        verbs.put("bench", new ExternalCommand("io.moorage.benchmarks.BenchVerb"));
        verbs.put("help", invocation -> new HelpVerb(Moor::unknownCommand));
        return verbs;
    }
}
