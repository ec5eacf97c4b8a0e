package io.moorage.benchmarks;

import io.moorage.agent.runtime.extension.ExtensionException;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.host.RuntimeChoice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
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
        subcommands = {TasksBenchmark.class, SharingCommand.class},
        description = "Benchmark a dedicated cluster on this host. The last output line is a JSON object.")
public final class BenchVerb implements Callable<Integer> {
    private static final String DATA = "data directory (default: a temporary directory)";

    private final Surroundings surroundings;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "show this help")
    private boolean help;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    BenchVerb(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    Surroundings surroundings() {
        return surroundings;
    }

    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "Specify a benchmark: " + String.join(", ", names(spec)));
    }

    private static Iterable<String> names(CommandSpec spec) {
        return spec.subcommands().keySet();
    }

    @Command(description = "Measure how long it takes to launch a task and to replace a killed task.")
    int launch(
            @Option(
                            names = "--count",
                            paramLabel = "N",
                            defaultValue = "200",
                            description = "number of launches (default: 200)")
                    int count,
            @Option(
                            names = "--runtime",
                            paramLabel = "RUNTIME",
                            defaultValue = "process",
                            description =
                                    "process, docker (alternates with 'docker run' for comparison), or auto (both)")
                    RuntimeChoice runtime,
            @Option(names = "--data", paramLabel = "DIR", description = DATA) Optional<Path> data)
            throws IOException, InterruptedException {
        var report = new Report(surroundings, "launch");
        report.put("count", count);
        try (var cluster = BenchCluster.in(data, surroundings)) {
            new StartBenchmark(cluster, report).measure(runtime);
            try (var events = new TaskEvents(cluster.master());
                    var lines = new FirstLines(cluster.folder())) {
                if (runtime != RuntimeChoice.docker) {
                    new LaunchBenchmark(cluster, events, lines, report).measure(count);
                }
                if (runtime != RuntimeChoice.process) {
                    new DockerBenchmark(cluster, events, report).measure(count);
                }
            }
            tellUse(cluster, runtime, report);
        }
        report.print();
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Measure the agent CPU time per task with and without a no-op isolator.")
    int isolator(
            @Option(
                            names = "--rounds",
                            paramLabel = "N",
                            defaultValue = "15",
                            description = "number of rounds (default: 15)")
                    int rounds,
            @Option(
                            names = "--tasks",
                            paramLabel = "N",
                            defaultValue = "500",
                            description = "tasks per round and variant (default: 500)")
                    int tasks,
            @Option(names = "--data", paramLabel = "DIR", description = DATA) Optional<Path> data)
            throws IOException, InterruptedException, ExtensionException {
        if (Math.min(rounds, tasks) < 1) {
            throw new ParameterException(spec.commandLine(), "--rounds and --tasks must be at least 1.");
        }
        var report = new Report(surroundings, "isolator");
        report.put("rounds", rounds);
        report.put("tasks", tasks);
        try (var cluster = BenchCluster.in(data, surroundings)) {
            new IsolatorBenchmark(cluster.folder(), report).measure(rounds, tasks);
        }
        report.print();
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Measure the startup time of 'moor up' with and without the startup cache.")
    int start(
            @Option(
                            names = "--count",
                            paramLabel = "N",
                            defaultValue = "10",
                            description = "number of starts in each mode (default: 10)")
                    int count,
            @Option(names = "--data", paramLabel = "DIR", description = DATA) Optional<Path> data)
            throws IOException {
        var report = new Report(surroundings, "start");
        report.put("count", count);
        try (var cluster = BenchCluster.in(data, surroundings)) {
            new CacheBenchmark(cluster, report).measure(count);
        }
        report.print();
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Measure restart time and heap with many stored apps and jobs, and with a tenth of them.")
    int restart(
            @Option(
                            names = "--apps",
                            paramLabel = "N",
                            defaultValue = "10000",
                            description = "number of apps (default: 10000)")
                    int apps,
            @Option(
                            names = "--versions",
                            paramLabel = "N",
                            defaultValue = "10",
                            description = "versions per app (default: 10)")
                    int versions,
            @Option(
                            names = "--jobs",
                            paramLabel = "N",
                            defaultValue = "100000",
                            description = "number of jobs (default: 100000)")
                    int jobs,
            @Option(names = "--data", paramLabel = "DIR", description = DATA) Optional<Path> data)
            throws IOException, InterruptedException {
        if (Stream.of(apps, versions, jobs).anyMatch(number -> number < 1)) {
            throw new ParameterException(
                    spec.commandLine(), "All numeric options of 'moor bench restart' must be at least 1.");
        }
        var report = new Report(surroundings, "restart");
        report.put("apps", apps);
        report.put("versions", versions);
        report.put("jobs", jobs);
        try (var cluster = BenchCluster.in(data, surroundings)) {
            new RestartBenchmark(cluster, report).measure(apps, versions, jobs);
        }
        report.print();
        return CommandLine.ExitCode.OK;
    }

    @Command(
            description = "Measure the first write and the first launch after the leader is killed, stopped or paused.")
    int failover(
            @Option(
                            names = "--count",
                            paramLabel = "N",
                            defaultValue = "5",
                            description = "failovers per fault (default: 5)")
                    int count,
            @Option(
                            names = "--busy-seconds",
                            paramLabel = "N",
                            defaultValue = "60",
                            description = "time to count elections with all CPUs overloaded (default: 60)")
                    int busySeconds,
            @Option(names = "--data", paramLabel = "DIR", description = DATA) Optional<Path> data)
            throws IOException, InterruptedException {
        if (count < 1 || busySeconds < 0) {
            throw new ParameterException(
                    spec.commandLine(), "--count must be at least 1 and --busy-seconds at least 0.");
        }
        var report = new Report(surroundings, "failover");
        report.put("count", count);
        report.put("busySeconds", busySeconds);
        try (var cluster = BenchCluster.in(data, surroundings)) {
            new FailoverBenchmark(cluster.startThreeMasters(), report).measure(count, Duration.ofSeconds(busySeconds));
        }
        report.print();
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Measure the steady-state memory and CPU overhead of running tasks.")
    int steady(
            @Option(
                            names = "--tasks",
                            paramLabel = "N",
                            defaultValue = "300",
                            description = "number of tasks (default: 300)")
                    int tasks,
            @Option(
                            names = "--seconds",
                            paramLabel = "N",
                            defaultValue = "60",
                            description = "measurement time in seconds (default: 60)")
                    int seconds,
            @Option(
                            names = "--check-every",
                            paramLabel = "SECONDS",
                            defaultValue = "0",
                            description = "seconds between TCP health checks of each task (default: 0, disabled)")
                    int checkSeconds,
            @Option(names = "--data", paramLabel = "DIR", description = DATA) Optional<Path> data)
            throws IOException, InterruptedException {
        var report = new Report(surroundings, "steady");
        report.put("tasks", tasks);
        report.put("seconds", seconds);
        report.put("checkEverySeconds", checkSeconds);
        try (var cluster = BenchCluster.in(data, surroundings)) {
            cluster.start(RuntimeChoice.process);
            try (var events = new TaskEvents(cluster.master())) {
                new SteadyBenchmark(cluster, events, report)
                        .measure(new SteadyBenchmark.Load(
                                tasks, Duration.ofSeconds(seconds), Duration.ofSeconds(checkSeconds)));
            }
        }
        report.print();
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Measure how long a state change takes to reach the event stream and GET responses.")
    int lag(
            @Option(
                            names = "--count",
                            paramLabel = "N",
                            defaultValue = "200",
                            description = "number of kills (default: 200)")
                    int count,
            @Option(names = "--data", paramLabel = "DIR", description = DATA) Optional<Path> data)
            throws IOException, InterruptedException {
        var report = new Report(surroundings, "lag");
        report.put("count", count);
        try (var cluster = BenchCluster.in(data, surroundings)) {
            cluster.start(RuntimeChoice.process);
            try (var events = new TaskEvents(cluster.master());
                    var lines = new FirstLines(cluster.folder())) {
                new LagBenchmark(cluster, events, lines, report).measure(count);
            }
            tellUse(cluster, RuntimeChoice.process, report);
        }
        report.print();
        return CommandLine.ExitCode.OK;
    }

    @Command(
            description =
                    "Measure plugin install time, request latency, idle overhead and the impact of a misbehaving plugin.")
    int plugins(
            @Option(
                            names = "--count",
                            paramLabel = "N",
                            defaultValue = "500",
                            description = "number of requests and offers (default: 500); runs a tenth as many installs")
                    int count,
            @Option(
                            names = "--seconds",
                            paramLabel = "N",
                            defaultValue = "60",
                            description = "seconds to measure idle plugins (default: 60)")
                    int seconds,
            @Option(names = "--data", paramLabel = "DIR", description = DATA) Optional<Path> data)
            throws IOException {
        var report = new Report(surroundings, "plugins");
        report.put("count", count);
        report.put("seconds", seconds);
        try (var cluster = BenchCluster.in(data, surroundings)) {
            cluster.start(RuntimeChoice.process);
            new PluginBenchmark(cluster, report).measure(count, Duration.ofSeconds(seconds));
            report.put("cpuUpSeconds", cluster.up().cpuSeconds());
        }
        report.print();
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Measure tasks per second through one custom executor on a real agent.")
    int executor(
            @Option(
                            names = "--tasks",
                            paramLabel = "N",
                            defaultValue = "50000",
                            description = "tasks per round (default: 50000)")
                    int tasks,
            @Option(
                            names = "--rounds",
                            paramLabel = "N",
                            defaultValue = "5",
                            description = "number of rounds after warm-up (default: 5)")
                    int rounds,
            @Option(names = "--data", paramLabel = "DIR", description = DATA) Optional<Path> data)
            throws IOException, InterruptedException {
        if (tasks < 1 || rounds < 1) {
            throw new ParameterException(spec.commandLine(), "--tasks and --rounds must be at least 1.");
        }
        var report = new Report(surroundings, "executor");
        report.put("tasks", tasks);
        report.put("rounds", rounds);
        try (var cluster = BenchCluster.in(data, surroundings)) {
            new ExecutorBenchmark(cluster, report).measure(tasks, rounds);
        }
        report.print();
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Measure simulations per second on one thread.")
    int simulate(
            @Option(
                            names = "--seeds",
                            paramLabel = "N",
                            defaultValue = "200",
                            description = "number of simulations (default: 200)")
                    int seeds) {
        var report = new Report(surroundings, "simulate");
        new SimulateBenchmark(report).measure(seeds);
        report.print();
        return CommandLine.ExitCode.OK;
    }

    @Command(
            description =
                    "Compare cron with Quartz: latency of jobs due in the same second on simulated agents, and memory per schedule.")
    int cron(
            @Option(
                            names = "--jobs",
                            paramLabel = "N",
                            defaultValue = "20000",
                            description = "number of jobs due at once (default: 20000)")
                    int jobs,
            @Option(
                            names = "--rounds",
                            paramLabel = "N",
                            defaultValue = "3",
                            description = "number of one-minute rounds after the first (default: 3)")
                    int rounds,
            @Option(
                            names = "--agents",
                            paramLabel = "N",
                            defaultValue = "40",
                            description = "number of simulated agents (default: 40)")
                    int agents,
            @Option(
                            names = "--schedules",
                            paramLabel = "N",
                            defaultValue = "1000000",
                            description = "number of schedules for the memory measurement (default: 1000000)")
                    int schedules,
            @Option(names = "--data", paramLabel = "DIR", description = DATA) Optional<Path> data)
            throws Exception {
        if (Stream.of(jobs, rounds, agents, schedules).anyMatch(number -> number < 1)) {
            throw new ParameterException(
                    spec.commandLine(), "All numeric options of 'moor bench cron' must be at least 1.");
        }
        var report = new Report(surroundings, "cron");
        report.put("jobs", jobs);
        report.put("rounds", rounds);
        report.put("agents", agents);
        report.put("schedules", schedules);
        report.put("quartzThreads", QuartzPeer.THREADS);
        try (var master = BenchMaster.start(data, surroundings)) {
            new CronBenchmark(master, report, jobs).measure(rounds, agents);
        }
        new ScheduleHeap(report, schedules).measure();
        report.print();
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Measure many apps on simulated agents: start time, event lag, heap and proxy latency.")
    int services(
            @Option(
                            names = "--apps",
                            paramLabel = "N",
                            defaultValue = "1000",
                            description = "number of apps (default: 1000)")
                    int apps,
            @Option(
                            names = "--instances",
                            paramLabel = "N",
                            defaultValue = "10",
                            description = "instances per app (default: 10)")
                    int instances,
            @Option(names = "--data", paramLabel = "DIR", description = DATA) Optional<Path> data)
            throws IOException, InterruptedException {
        if (apps < 1 || apps > 9_999 || instances < 1 || instances > 50_000) {
            throw new ParameterException(spec.commandLine(), "Specify 1 to 9999 apps and 1 to 50000 instances.");
        }
        var report = new Report(surroundings, "services");
        report.put("apps", apps);
        report.put("instances", instances);
        try (var master = BenchMaster.start(data, surroundings)) {
            new ServicesBenchmark(master, report).measure(apps, instances, surroundings);
        }
        report.print();
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Measure a tenant's list of apps against the unfiltered list.")
    int tenancy(
            @Option(
                            names = "--apps",
                            paramLabel = "N",
                            defaultValue = "5000",
                            description = "number of apps (default: 5000)")
                    int apps,
            @Option(
                            names = "--tenants",
                            paramLabel = "N",
                            defaultValue = "2",
                            description = "number of tenants (default: 2)")
                    int tenants,
            @Option(
                            names = "--rounds",
                            paramLabel = "N",
                            defaultValue = "50",
                            description = "number of rounds after warm-up (default: 50)")
                    int rounds) {
        if (apps < 1 || apps > 10_000 || tenants < 1 || tenants > 99 || rounds < 1) {
            throw new ParameterException(
                    spec.commandLine(), "Specify 1 to 10000 apps, 1 to 99 tenants and at least 1 round.");
        }
        var report = new Report(surroundings, "tenancy");
        report.put("apps", apps);
        report.put("tenants", tenants);
        report.put("rounds", rounds);
        new TenantListBenchmark(report, apps, tenants).measure(rounds);
        report.print();
        return CommandLine.ExitCode.OK;
    }

    @Command(
            description =
                    "Measure the Mesos HTTP API: task launches on simulated agents, calls on one connection, and CPU per message.")
    int wire(
            @Option(
                            names = "--tasks",
                            paramLabel = "N",
                            defaultValue = "10000",
                            description = "tasks per round (default: 10000)")
                    int tasks,
            @Option(
                            names = "--rounds",
                            paramLabel = "N",
                            defaultValue = "5",
                            description = "number of rounds after warm-up (default: 5)")
                    int rounds,
            @Option(
                            names = "--agents",
                            paramLabel = "N",
                            defaultValue = "40",
                            description = "number of simulated agents (default: 40)")
                    int agents,
            @Option(names = "--data", paramLabel = "DIR", description = DATA) Optional<Path> data)
            throws IOException, InterruptedException {
        if (Stream.of(tasks, rounds, agents).anyMatch(number -> number < 1)) {
            throw new ParameterException(
                    spec.commandLine(), "All numeric options of 'moor bench wire' must be at least 1.");
        }
        var report = new Report(surroundings, "wire");
        report.put("tasks", tasks);
        report.put("rounds", rounds);
        report.put("agents", agents);
        try (var master = BenchMaster.start(data, surroundings)) {
            new WireBenchmark(master, report).measure(tasks, rounds, agents);
        }
        new CodecCosts(report).measure();
        report.print();
        return CommandLine.ExitCode.OK;
    }

    @Command(
            description =
                    "Measure /state and /health latency while clients poll a large cluster, and the effect on offer throughput.")
    int state(
            @Option(
                            names = "--agents",
                            paramLabel = "N",
                            defaultValue = "10000",
                            description = "number of simulated agents (default: 10000)")
                    int agents,
            @Option(
                            names = "--tasks",
                            paramLabel = "N",
                            defaultValue = "100000",
                            description = "total number of tasks (default: 100000)")
                    int tasks,
            @Option(
                            names = "--pollers",
                            paramLabel = "N",
                            defaultValue = "20",
                            description = "number of clients polling /state (default: 20)")
                    int pollers,
            @Option(
                            names = "--seconds",
                            paramLabel = "N",
                            defaultValue = "30",
                            description = "seconds to measure, with and without pollers (default: 30)")
                    int seconds,
            @Option(names = "--data", paramLabel = "DIR", description = DATA) Optional<Path> data)
            throws IOException, InterruptedException {
        if (Stream.of(agents, tasks, pollers, seconds).anyMatch(number -> number < 1)) {
            throw new ParameterException(
                    spec.commandLine(), "All numeric options of 'moor bench state' must be at least 1.");
        }
        var report = new Report(surroundings, "state");
        report.put("agents", agents);
        report.put("tasks", tasks);
        report.put("pollers", pollers);
        try (var master = BenchMaster.start(data, surroundings)) {
            new StateBenchmark(master, report).measure(agents, tasks, pollers, Duration.ofSeconds(seconds));
        }
        report.print();
        return CommandLine.ExitCode.OK;
    }

    @Command(
            description =
                    "Measure how soon a large cluster's state is served after a failover, and each master's heap.")
    int grid(
            @Option(
                            names = "--agents",
                            paramLabel = "N",
                            defaultValue = "10000",
                            description = "number of simulated agents (default: 10000)")
                    int agents,
            @Option(
                            names = "--tasks",
                            paramLabel = "N",
                            defaultValue = "100000",
                            description = "total number of tasks (default: 100000)")
                    int tasks,
            @Option(names = "--data", paramLabel = "DIR", description = DATA) Optional<Path> data)
            throws IOException, InterruptedException {
        if (agents < 1 || tasks < 1) {
            throw new ParameterException(
                    spec.commandLine(), "All numeric options of 'moor bench grid' must be at least 1.");
        }
        var report = new Report(surroundings, "grid");
        report.put("agents", agents);
        report.put("tasks", tasks);
        GridBenchmark.run(data, surroundings, report, agents, tasks);
        report.print();
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Measure offer cycles in the engine with the Mesos allocator workloads.")
    int offers(
            @Option(
                            names = "--workload",
                            paramLabel = "NAME",
                            defaultValue = "AddAndUpdateSlave",
                            description = "one of ${COMPLETION-CANDIDATES} (default: AddAndUpdateSlave)")
                    OfferWorkload workload,
            @Option(
                            names = "--agents",
                            paramLabel = "N",
                            defaultValue = "10000",
                            description = "number of agents (default: 10000)")
                    int agents,
            @Option(
                            names = "--frameworks",
                            paramLabel = "M",
                            defaultValue = "1000",
                            description = "number of frameworks (default: 1000)")
                    int frameworks,
            @Option(
                            names = "--idle",
                            paramLabel = "N",
                            defaultValue = "0",
                            description = "number of additional frameworks that suppress offers (default: 0)")
                    int idle,
            @Option(
                            names = "--rounds",
                            paramLabel = "N",
                            defaultValue = "0",
                            description = "number of cycles (default: 200, or one per framework for DeclineOffers)")
                    int rounds,
            @Option(
                            names = "--constraints",
                            description = "constrain each framework to offers from a subset of the agents")
                    boolean constraints,
            @Option(names = "--quotas", description = "ReservedAgents: also set a quota for the role with reservations")
                    boolean quotas,
            @Option(
                            names = "--peer",
                            paramLabel = "NAME",
                            description =
                                    "yarn: compare task placement with the YARN CapacityScheduler in alternating rounds instead of running a workload; downloads 85 MB on first use")
                    Optional<Peer> peer)
            throws IOException, InterruptedException {
        var report = new Report(surroundings, "offers");
        if (peer.isPresent()) {
            new PlacementBenchmark(surroundings, report).measure(new PlacementBenchmark.Load(agents, frameworks));
            report.print();
            return CommandLine.ExitCode.OK;
        }
        report.put("constraints", Boolean.toString(constraints));
        report.put("quotas", Boolean.toString(quotas));
        new OfferBenchmark(report)
                .measure(new OfferBenchmark.Load(workload, agents, frameworks, idle, rounds, constraints, quotas));
        report.print();
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Measure the CPU overhead of TLS per request, agent message and new connection.")
    int tls(
            @Option(
                            names = "--count",
                            paramLabel = "N",
                            defaultValue = "20000",
                            description = "number of operations of each kind (default: 20000)")
                    int count)
            throws IOException {
        var report = new Report(surroundings, "tls");
        report.put("count", count);
        var folder = Files.createTempDirectory("moor-bench-tls");
        try (var benchmark = new TlsBenchmark(report, folder)) {
            benchmark.measure(count);
        } finally {
            Files.deleteIfExists(folder.resolve("cluster.secret"));
            Files.deleteIfExists(folder);
        }
        report.print();
        return CommandLine.ExitCode.OK;
    }

    /** Schedulers of others that can run beside ours. */
    enum Peer {
        yarn
    }

    private static void tellUse(BenchCluster cluster, RuntimeChoice runtime, Report report) throws IOException {
        report.single("rssUpMib", "memory of moor up", cluster.up().residentMib(), "MiB");
        report.put("cpuUpSeconds", cluster.up().cpuSeconds());
        if (runtime != RuntimeChoice.docker) {
            report.single(
                    "rssKeeperMib", "memory of the keeper", cluster.keeper().residentMib(), "MiB");
            report.put("cpuKeeperSeconds", cluster.keeper().cpuSeconds());
        }
    }
}
