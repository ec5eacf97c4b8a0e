package io.moorage.benchmarks.servers;

import io.moorage.benchmarks.cluster.Apps;
import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.cluster.Jobs;
import io.moorage.benchmarks.report.MasterMetrics;
import io.moorage.benchmarks.report.Report;
import io.moorage.server.agent.RuntimeChoice;
import java.io.IOException;
import java.util.stream.IntStream;

/** Measures the restart time and heap of {@code moor up} with many stored apps and jobs, none of which runs. */
public record RestartBenchmark(BenchCluster cluster, Report report) {
    private static final int VARIABLES = 10;
    private static final double MIB = 1024 * 1024;
    private static final String REMEDY = "Run the benchmark with a smaller load or a larger heap.";

    /** Restarts with no state, a tenth of the load and the whole load. */
    public void measure(int apps, int versions, int jobs) throws IOException, InterruptedException {
        cluster.start(RuntimeChoice.process);
        restart("empty");
        storeApps(0, apps / 10, versions);
        storeJobs(0, jobs / 10);
        restart("tenth");
        storeApps(apps / 10, apps, versions);
        storeJobs(jobs / 10, jobs);
        restart("full");
    }

    private void storeApps(int from, int to, int versions) {
        var apps = new Apps(cluster.master());
        for (int version = 1; version <= versions; version++) {
            var command = "sleep " + version;
            IntStream.range(from, to).parallel().forEach(number -> {
                var app = Apps.service(Apps.path(number), command, 1, 128).put("instances", 0);
                for (int variable = 0; variable < VARIABLES; variable++) {
                    app.withObjectProperty("env").put("VARIABLE_" + variable, "value-" + number);
                }
                apps.create(app);
            });
            report.progress("app versions", version, versions);
        }
    }

    private void storeJobs(int from, int to) {
        report.say("storing %d jobs".formatted(to - from));
        var master = cluster.master();
        IntStream.range(from, to).parallel().forEach(number -> {
            var job = Jobs.of("bench-" + number, "echo " + number).put("schedule", "R/2099-01-01T00:00:00Z/P1D");
            master.put("/moorage/v1/workloads/cron", job).orFail("Cannot store a benchmark job.", REMEDY);
        });
    }

    private void restart(String size) throws IOException, InterruptedException {
        report.single(
                size + "StoreCpuSeconds",
                size + ": CPU before the restart",
                cluster.up().cpuSeconds(),
                "s");
        cluster.stop();
        report.single(size + "RestartMillis", size + ": restart", cluster.start(RuntimeChoice.process), "ms");
        report.single(
                size + "RestartCpuSeconds",
                size + ": CPU of the restart",
                cluster.up().cpuSeconds(),
                "s");
        report.single(size + "StateMib", size + ": stored state", metric("moorage_state_bytes") / MIB, "MiB");
        report.single(size + "RssMib", size + ": resident memory", cluster.up().residentMib(), "MiB");
        if (cluster.up().collectGarbage()) {
            report.single(
                    size + "HeapMib",
                    size + ": used heap after a collection",
                    metric("moorage_heap_used_bytes") / MIB,
                    "MiB");
            cluster.up()
                    .liveObjectsMib()
                    .ifPresent(mib -> report.single(size + "LiveMib", size + ": live heap", mib, "MiB"));
        } else {
            report.say("Cannot measure the live heap without jcmd. Set MOOR_JAVA_HOME to a JDK.");
        }
    }

    private double metric(String name) {
        return MasterMetrics.read(cluster.master(), name);
    }
}
