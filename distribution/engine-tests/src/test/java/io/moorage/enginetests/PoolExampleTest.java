package io.moorage.enginetests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code examples/pool} with real Ray and Spark. */
@Tag("full")
@Tag("engines")
@Tag("root")
class PoolExampleTest {
    @Test
    void shouldRunAServiceRaySparkAndABatchJobTogether() throws Exception {
        var spark = Shell.ROOT.resolve(".build/spark/pyspark-4.3.0/pyspark");
        assumeTrue(Files.exists(spark), "PySpark is not installed. Run './moor test --full spark' first.");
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
}
