package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.scale.ScaleBenchmark;
import io.moorage.benchmarks.scale.Shape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench million}. */
@Command(name = "million", description = "Start a million tasks on real masters with simulated agents.")
final class MillionCommand extends BenchCommand.WithData {
    @Option(names = "--agents", paramLabel = "N", description = "simulated agents (default: 5000)")
    private int agents = 5_000;

    @Option(names = "--workloads", paramLabel = "N", description = "services or jobs (default: 1000)")
    private int workloads = 1_000;

    @Option(names = "--instances", paramLabel = "N", description = "tasks of each workload (default: 1000)")
    private int instances = 1_000;

    @Option(names = "--kind", paramLabel = "KIND", description = "service (default) or job")
    private Shape.Kind kind = Shape.Kind.service;

    @Option(names = "--masters", paramLabel = "N", description = "1 (default), 3 or 5")
    private int masters = 1;

    @Option(
            names = "--roles",
            paramLabel = "N",
            description = "roles with quotas that share the workloads (default: 0)")
    private int roles;

    @Option(names = "--with", paramLabel = "FEATURE", split = ",", description = "ports, health or spread")
    private Set<Shape.Feature> features = Set.of();

    @Option(
            names = "--cases",
            paramLabel = "CASE",
            split = ",",
            description = "what to measure afterwards: reads, idle, update, loss or failover")
    private Set<ScaleBenchmark.Case> cases = Set.of();

    @Override
    void measure(Report report) throws IOException, InterruptedException {
        if (agents < 1
                || workloads < 0
                || instances < 1
                || roles < 0
                || !Set.of(1, 3, 5).contains(masters)) {
            throw invalid("Specify at least one agent and one instance, and 1, 3 or 5 masters.");
        }
        if (masters == 1 && cases.contains(ScaleBenchmark.Case.failover)) {
            throw invalid("The case 'failover' needs --masters 3.");
        }
        if (kind == Shape.Kind.job && cases.contains(ScaleBenchmark.Case.update)) {
            throw invalid("The case 'update' needs --kind service.");
        }
        report.put("agents", agents);
        report.put("kind", kind.name());
        report.put("masters", masters);
        var started = new ArrayList<BenchMaster>();
        try {
            launch(started, tls(report));
            started.forEach(BenchMaster::awaitReady);
            var shape = new Shape(agents, workloads, instances, kind, roles, features);
            ScaleBenchmark.run(started, shape, cases, invocation().moorHome().resolve("cache"), report);
        } finally {
            for (var master : started.reversed()) {
                master.close();
            }
        }
    }

    private void launch(List<BenchMaster> started, boolean tls) throws IOException {
        var ports = new ArrayList<Integer>();
        while (ports.size() < masters) {
            ports.add(BenchMaster.freePort());
        }
        var all = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        var options = masters == 1 ? List.<String>of() : List.of("--masters", all);
        for (int port : ports) {
            var folder = data.map(parent -> parent.resolve(Integer.toString(started.size() + 1)));
            started.add(
                    started.isEmpty()
                            ? BenchMaster.launch(folder, invocation(), tls, port, options)
                            : started.getFirst().launchAnother(folder, port, options));
        }
    }
}
