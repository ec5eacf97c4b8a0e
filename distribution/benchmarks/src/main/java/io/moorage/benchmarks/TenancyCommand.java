package io.moorage.benchmarks;

import io.moorage.benchmarks.report.Report;
import io.moorage.benchmarks.servers.TenantListBenchmark;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of {@code moor bench tenancy}. */
@Command(name = "tenancy", description = "Measure a tenant's list of apps against the unfiltered list.")
final class TenancyCommand extends BenchCommand {
    @Option(names = "--apps", paramLabel = "N", defaultValue = "5000", description = "number of apps (default: 5000)")
    private int apps;

    @Option(names = "--tenants", paramLabel = "N", defaultValue = "2", description = "number of tenants (default: 2)")
    private int tenants;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "50",
            description = "number of rounds after warm-up (default: 50)")
    private int rounds;

    @Override
    void measure(Report report) {
        if (apps < 1 || apps > 10_000 || tenants < 1 || tenants > 99 || rounds < 1) {
            throw invalid("Specify 1 to 10000 apps, 1 to 99 tenants and at least 1 round.");
        }
        report.put("apps", apps);
        report.put("tenants", tenants);
        report.put("rounds", rounds);
        new TenantListBenchmark(report, apps, tenants).measure(rounds);
    }
}
