package io.moorage.benchmarks;

import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.servers.TlsBenchmark;
import java.io.IOException;
import java.nio.file.Files;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench tls}. */
@Command(name = "tls", description = "Measure the CPU overhead of TLS per request, agent message and new connection.")
final class TlsCommand extends BenchCommand {
    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "20000",
            description = "number of operations of each kind (default: 20000)")
    private int count;

    @Override
    void measure(Report report) throws IOException {
        report.put("count", count);
        var folder = Files.createTempDirectory("moor-bench-tls");
        try (var benchmark = new TlsBenchmark(report, folder)) {
            benchmark.measure(count);
        } finally {
            Files.deleteIfExists(folder.resolve("cluster.secret"));
            Files.deleteIfExists(folder);
        }
    }
}
