package io.moorage.sparktests;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares Spark 4 on Moorage with Spark standalone. The default size only checks that the benchmark works. */
@Tag("spark")
class JobTimeBenchmark {
    private static final int PAIRS = Integer.parseInt(System.getenv().getOrDefault("SPARK_BENCH_PAIRS", "1"));
    private static final long ROWS = Long.parseLong(System.getenv().getOrDefault("SPARK_BENCH_ROWS", "100000"));

    private record Times(double firstSeconds, double warmSeconds) {}

    @TempDir
    private Path directory;

    private final List<Times> onMoorage = new ArrayList<>();
    private final List<Times> onStandalone = new ArrayList<>();

    @Test
    void shouldComputeTheSameResultOnBothAndReportTheTimes() throws Exception {
        int port = Ports.free();
        var standalone = "spark://127.0.0.1:" + port;
        try (var cluster = new Cluster(directory);
                var master = daemon("master.Master", "--port", Integer.toString(port));
                var worker = daemon("worker.Worker", "--work-dir", directory + "/work", standalone)) {
            cluster.addAgent("process", "cpus:2;mem:4096");
            worker.await("a registered worker", () -> master.output().contains("Registering worker"));
            // The order A B B A cancels a steady drift in the machine's speed.
            for (int run = 0; run < 2 * PAIRS; run++) {
                if (run % 4 == 0 || run % 4 == 3) {
                    onMoorage.add(measure(Spark.V4.scheme + cluster.address()));
                } else {
                    onStandalone.add(measure(standalone));
                }
            }
        }
        report("Submit to first result", Times::firstSeconds);
        report("Repeated job", Times::warmSeconds);
    }

    private Child daemon(String type, String... flags) throws Exception {
        var arguments =
                new ArrayList<>(List.of("-Dspark.master.rest.enabled=false", "org.apache.spark.deploy." + type));
        Collections.addAll(arguments, "--host", "127.0.0.1", "--webui-port", "0");
        Collections.addAll(arguments, flags);
        return Spark.V4.start(directory, "spark-class", arguments);
    }

    private Times measure(String master) throws Exception {
        var expected = "[(" + Math.min(ROWS, 100_000) + ",)]";
        long start = System.nanoTime();
        try (var app = new Application(Spark.V4, master, Files.createTempDirectory(directory, "app"))) {
            assertThat(app.run("large_shuffle " + ROWS)).isEqualTo(expected);
            long first = System.nanoTime();
            assertThat(app.run("large_shuffle " + ROWS)).isEqualTo(expected);
            long second = System.nanoTime();
            app.stop();
            return new Times((first - start) / 1e9, (second - first) / 1e9);
        }
    }

    private void report(String name, ToDoubleFunction<Times> seconds) {
        double[] moorage = onMoorage.stream().mapToDouble(seconds).toArray();
        double[] standalone = onStandalone.stream().mapToDouble(seconds).toArray();
        double[] ratios = IntStream.range(0, PAIRS)
                .mapToDouble(pair -> moorage[pair] / standalone[pair])
                .sorted()
                .toArray();
        System.out.printf(
                Locale.ROOT,
                "%s: Moorage %.2f s, standalone %.2f s; median ratio %.2f (%.2f to %.2f) over %d pairs%n",
                name,
                median(moorage),
                median(standalone),
                median(ratios),
                ratios[0],
                ratios[PAIRS - 1],
                PAIRS);
    }

    private static double median(double[] values) {
        double[] sorted = Arrays.stream(values).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
