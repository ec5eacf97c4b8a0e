package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.master.plugins.allocator.ChosenAllocator;
import io.moorage.master.zipped.AnyAllocator;
import io.moorage.testing.Await;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetricsTest {
    private static final Resources RESERVED = Resources.of(1, 128, 0).reserve(Reservation.fixed(new Role("eng")));

    @Test
    void shouldKeepEveryReleasedNameTypeAndLabel(@TempDir Path data) throws IOException {
        // given: a grid, an allocator plugin and a quota in use, which each add metrics
        PluginZips.of("mine", AnyAllocator.class)
                .allocating()
                .with("classes/mode.txt", "well")
                .writeTo(data.resolve("plugins/mine.zip"));
        var config = RunningMaster.config(data, Map.of())
                .withGridPort(Ports.free())
                .withAllocator(Optional.of(ChosenAllocator.parse("mine")));
        try (var master = RunningMaster.start(config);
                var agent = FakeAgent.registered(master.port(), "host", RESERVED)) {
            Asker.nobody(master)
                    .ask(
                            "PUT",
                            "/moorage/v1/quota/eng",
                            "{\"guarantees\":{\"cpus\":1},\"limits\":{\"cpus\":2},\"force\":true}");
            Await.eventually(
                    "the grid is written",
                    () -> master.get("/metrics/prometheus").body().contains("moorage_ring_bytes"));

            // when
            var lines =
                    master.get("/metrics/prometheus").body().lines().map(line -> line.replaceFirst(" [0-9.E-]+$", ""));

            // then
            assertThat(lines).containsAll(Files.readAllLines(Path.of("src/test/resources/released-metrics.txt")));

            // and
            assertThat(master.get("/moorage/v1/discovery/prometheus").body())
                    .contains(agent.agentId.orElseThrow().value());
            assertThat(master.get("/moorage/v1/agents/unknown/metrics").statusCode())
                    .isEqualTo(404);
        }
    }
}
