package io.moorage.benchmarks;

import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.servers.AuthenticationBenchmark;
import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.nio.file.Files;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench authentication}. */
@Command(name = "authentication", description = "Measure the time that authentication adds to a request on loopback.")
final class AuthenticationCommand extends BenchCommand {
    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "5000",
            description = "number of requests of each kind (default: 5000)")
    private int count;

    @Override
    void measure(Report report) throws IOException {
        report.put("count", count);
        var folder = Files.createTempDirectory("moor-bench-");
        try {
            new AuthenticationBenchmark(report, count).measure(folder);
        } finally {
            DiskFiles.deleteTree(folder);
        }
    }
}
