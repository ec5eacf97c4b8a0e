package io.moorage.sparktests;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Keepers;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Spark 4 on a cluster whose only machines are rented. */
@Tag("full")
@Tag("spark")
class NodePoolTest {
    @TempDir
    private Path directory;

    @Test
    void shouldRentAnInterruptibleMachineInARemoteRegionForAnExecutor() throws Exception {
        var pool = Files.writeString(directory.resolve("pool.yaml"), """
                kind: pool
                id: burst
                provider: local
                domain: far/a
                max: 2
                types: [{name: spot, resources: {cpus: 1, mem: 1024}, pricePerHour: 0.05, interruptible: true}]
                """);
        try (var cluster = Cluster.withFrameworks(directory, "--domain=home/a")) {
            cluster.output("run", pool.toString());
            try (var app = new Application(
                    Spark.V4,
                    cluster,
                    directory,
                    "spark.moorage.executor.interruptible=true",
                    "spark.moorage.executor.remoteRegions=true")) {
                assertThat(app.run("shuffle")).isEqualTo(Application.SUMS);

                assertThat(cluster.get("/slaves").path("slaves"))
                        .singleElement()
                        .satisfies(agent -> {
                            assertThat(agent.at("/attributes/moorage.pool").asText())
                                    .isEqualTo("burst");
                            assertThat(agent.at("/domain/fault_domain/region/name")
                                            .asText())
                                    .isEqualTo("far");
                        });
                app.stop();
            } finally {
                cluster.output("down");
            }
        } finally {
            Keepers.endBelow(directory);
        }
    }
}
