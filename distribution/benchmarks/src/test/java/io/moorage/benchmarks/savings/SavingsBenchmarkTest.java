package io.moorage.benchmarks.savings;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.benchmarks.report.Report;
import io.moorage.binpacking.BinPackingAllocator;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavingsBenchmarkTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private Report report;

    @BeforeEach
    void createReport(@TempDir Path home) {
        report = new Report(
                new Surroundings(
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        Map.of(),
                        home,
                        InstantSource.system(),
                        List.of()),
                "savings");
    }

    @Test
    void shouldNeedFewerMachinesWithReclaim() {
        var workload = new WorkloadGenerator(1, Duration.ofHours(2)).generate(30, 40);

        var plot = new SavingsBenchmark(report, workload, Optional.of(new BinPackingAllocator())).measure();

        var json = printed();
        assertThat(json.path("reclaimMachines").asInt())
                .isGreaterThanOrEqualTo(workload.serviceMachinesMin())
                .isLessThan(json.path("poolMachines").asInt())
                .isLessThan(json.path("separateMachines").asInt());
        assertThat(plot).startsWith("<svg").doesNotContain("NaN");
    }

    @Test
    void shouldReplayOneMachineCountAndShowProgress() {
        var task = new Workload.BatchTask(0, 90_000, 64, 64);
        var benchmark = new SavingsBenchmark(report, new Workload(List.of(), List.of(task, task)), Optional.empty());

        benchmark.measureOn(1);
        assertThat(printed().path("reclaimResult").asText()).isEqualTo("too few");
        assertThat(printed().has("reclaimMachines")).isFalse();

        benchmark.measureOn(3);
        assertThat(printed().path("reclaimMachines").asInt()).isEqualTo(3);
        assertThat(err.toString(StandardCharsets.UTF_8).lines())
                .containsExactly(
                        "one pool with reclaim on 1 machines: too few",
                        "one pool with reclaim on 3 machines: day 1, 0 of 2 tasks finished",
                        "one pool with reclaim on 3 machines: mean wait 0 s");
    }

    private JsonNode printed() {
        report.print();
        return Json.read(out.toString(StandardCharsets.UTF_8).lines().toList().getLast());
    }
}
