package io.moorage.benchmarks;

import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.ingress.IngressBenchmark;
import io.moorage.benchmarks.ingress.Wrk;
import io.moorage.benchmarks.report.Report;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench ingress}. */
@Command(
        name = "ingress",
        description =
                "Compare the proxy's request rate and latency with HAProxy's. Needs haproxy, nginx, wrk and h2load.")
final class IngressCommand extends BenchCommand.WithData {
    /** Lets the proxy's token read the key for HTTPS. */
    private static final String KEY_RULE = """
            {"read_certificate_keys": [{"principals": {"values": ["bench"]}, "roles": {"type": "ANY"}}]}""";

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "5", description = "runs of each proxy (default: 5)")
    private int rounds;

    @Option(names = "--seconds", paramLabel = "N", defaultValue = "3", description = "length of a run (default: 3)")
    private int seconds;

    @Option(
            names = "--connections",
            paramLabel = "N",
            defaultValue = "64",
            description = "open connections, or streams of HTTP/2 (default: 64)")
    private int connections;

    @Override
    void measure(Report report) throws Exception {
        if (rounds < 1 || rounds > 100 || seconds < 1 || seconds > 600 || connections < 1 || connections > 1_000) {
            throw invalid("Specify 1 to 100 rounds, 1 to 600 seconds and 1 to 1000 connections.");
        }
        report.put("rounds", rounds);
        report.put("seconds", seconds);
        report.put("connections", connections);
        boolean tls = tls(report);
        var options = tls ? new String[] {"--acls=" + KEY_RULE} : new String[0];
        try (var master = BenchMaster.start(data, invocation(), tls, options);
                var benchmark = new IngressBenchmark(master, report)) {
            benchmark.measure(new Wrk(connections, seconds), rounds);
        }
    }
}
