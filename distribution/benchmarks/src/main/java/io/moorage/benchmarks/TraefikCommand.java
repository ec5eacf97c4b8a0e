package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.ingress.TraefikBenchmark;
import io.moorage.benchmarks.report.Report;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench traefik}. */
@Command(name = "traefik", description = "Measure how long a changed route takes to reach Traefik. Needs traefik.")
final class TraefikCommand extends BenchCommand.WithData {
    @Option(names = "--routes", paramLabel = "N", defaultValue = "5000", description = "apps (default: 5000)")
    private int routes;

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "10", description = "changes (default: 10)")
    private int rounds;

    @Option(names = "--https", description = "serve every route by HTTPS too")
    private boolean https;

    @Option(names = "--traefik", paramLabel = "PROGRAM", defaultValue = "traefik", description = "Traefik's path")
    private String program = "traefik";

    @Override
    void measure(Report report) throws Exception {
        if (routes < 1 || routes > 9_000 || rounds < 1 || rounds > 1_000) {
            throw invalid("Specify 1 to 9000 routes and 1 to 1000 rounds.");
        }
        report.put("routes", routes);
        report.put("https", String.valueOf(https));
        try (var master = BenchMaster.start(data, invocation(), tls(report))) {
            new TraefikBenchmark(master, routes, https).measure(program, rounds, report);
        }
    }
}
