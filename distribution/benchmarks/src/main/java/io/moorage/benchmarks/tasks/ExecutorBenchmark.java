package io.moorage.benchmarks.tasks;

import static io.moorage.wire.Message.newMessage;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.cluster.WireFramework;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs empty tasks through a real master, agent and custom executor, until both statuses of each are acknowledged. */
public record ExecutorBenchmark(BenchCluster cluster, Report report) {
    /** Rounds that are not counted, because the JVMs are still compiling. */
    private static final int WARM_UP = 2;

    public void measure(int tasks, int rounds) throws IOException, InterruptedException {
        cluster.startWithResources("cpus:64;mem:8192");
        var times = new Figures();
        double cpuSeconds = 0;
        try (var framework = new WireFramework(cluster.endpoint(), Encoding.PROTOBUF)) {
            for (int round = 1; round <= WARM_UP + rounds; round++) {
                double cpuBefore = cluster.up().cpuSeconds();
                long from = System.nanoTime();
                framework.complete(tasks, executor());
                long nanos = System.nanoTime() - from;
                if (round > WARM_UP) {
                    times.add(nanos);
                    cpuSeconds += cluster.up().cpuSeconds() - cpuBefore;
                }
                report.say("round %d of %d: %d tasks/s"
                        .formatted(round, WARM_UP + rounds, Math.round(tasks * 1e9 / nanos)));
            }
        }
        report.single("tasksPerSecond", "tasks finished, median round", tasks / (times.quantile(0.5) / 1e3), "1/s");
        report.single("cpuMicrosPerTask", "master and agent CPU per task", 1e6 * cpuSeconds / rounds / tasks, "µs");
    }

    private static Message executor() {
        var benchmarks =
                BenchExecutor.class.getProtectionDomain().getCodeSource().getLocation();
        var classPath = Stream.concat(
                        Stream.of(System.getProperty("java.class.path").split(":", -1))
                                .map(Path::of),
                        Stream.of(Path.of(URI.create(benchmarks.toString()))))
                .map(entry -> entry.toAbsolutePath().toString())
                .collect(Collectors.joining(":"));
        var command = newMessage("CommandInfo")
                .set("shell", false)
                .set("value", System.getProperty("java.home") + "/bin/java")
                .set(
                        "arguments",
                        List.of(
                                "java",
                                "-Xmx128m",
                                "-XX:+UseSerialGC",
                                "-cp",
                                classPath,
                                BenchExecutor.class.getName()));
        return newMessage("ExecutorInfo")
                .set(
                        "executor_id",
                        newMessage("ExecutorID").set("value", "bench").build())
                .set("command", command.build())
                .set("resources", List.of(WireFramework.scalar("mem", 512)))
                .build();
    }
}
