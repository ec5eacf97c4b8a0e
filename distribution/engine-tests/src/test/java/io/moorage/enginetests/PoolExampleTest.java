package io.moorage.enginetests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code examples/pool} with real Ray and Spark. */
@Tag("full")
@Tag("engines")
@Tag("root")
class PoolExampleTest {
    @Test
    void shouldRunAServiceRaySparkAndABatchJobTogether(@TempDir Path home) throws Exception {
        var spark = installSpark(home);
        try (var host = OfflineHost.with("cpus:4;mem:16384", "ray")) {
            // given
            var variables = Map.of(
                    "SPARK_HOME",
                    spark.toString(),
                    "SPARK_JAR",
                    Shell.ROOT + "/frameworks/spark/target/moorage-spark.jar",
                    "SPARK_LOCAL_IP",
                    "127.0.0.1",
                    "JAVA_HOME",
                    System.getenv().getOrDefault("SPARK_JAVA_HOME", System.getProperty("java.home")));

            // when
            var output = host.shell
                    .start("PATH=$PATH:$SPARK_HOME/bin examples/pool/run.sh", variables)
                    .expect(0);

            // then
            assertThat(output).contains("FAIR SHARE", "Ray tasks finished: 240", "Spark tasks finished: 60");
            assertThat(host.get(OfflineHost.API + "/moorage/v1/shares/history?from=15m")
                            .path("roles")
                            .findValuesAsText("role"))
                    .contains("web", "ray", "spark", "batch");
        }
    }

    /** Shares the directory and version of the spark suite. */
    private static Path installSpark(Path home) throws Exception {
        Shell.create(home).run("""
                mkdir -p .build/spark && cd .build/spark
                [ ! -d pyspark-4.3.0 ] || exit 0
                HOME='%s' python3 -m pip install --upgrade --no-deps --no-compile --target=partial-pool pyspark==4.3.0
                mv -T partial-pool pyspark-4.3.0""".formatted(System.getProperty("user.home")));
        return Shell.ROOT.resolve(".build/spark/pyspark-4.3.0/pyspark");
    }
}
