package io.moorage.benchmarks.servers;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.report.Report;
import io.moorage.server.agent.RuntimeChoice;

/** How long {@code up} takes until it is ready, on new data and on data that it wrote before. Leaves it running. */
public record StartBenchmark(BenchCluster cluster, Report report) {
    public void measure(RuntimeChoice runtime) {
        report.single("startColdMillis", "moor up startup, empty data directory", cluster.start(runtime), "ms");
        cluster.stop();
        report.single("startSecondMillis", "moor up restart", cluster.start(runtime), "ms");
        report.single("rssUpIdleMib", "memory of moor up, idle", cluster.up().residentMib(), "MiB");
    }
}
