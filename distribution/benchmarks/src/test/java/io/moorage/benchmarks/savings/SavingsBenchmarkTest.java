package io.moorage.benchmarks.savings;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavingsBenchmarkTest {
    @Test
    void shouldNeedFewerMachinesWithReclaim(@TempDir Path home) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        var report =
                new Report(new Surroundings(out, out, Map.of(), home, InstantSource.system(), List.of()), "savings");
        var workload = new WorkloadGenerator(1, Duration.ofHours(2)).generate(30, 40);

        var plot = new SavingsBenchmark(report, workload, Optional.of(new BinPackingAllocator())).measure();
        report.print();

        var json = Json.read(
                bytes.toString(StandardCharsets.UTF_8).lines().toList().getLast());
        assertThat(json.path("reclaimMachines").asInt())
                .isGreaterThanOrEqualTo(workload.serviceMachinesMin())
                .isLessThan(json.path("poolMachines").asInt())
                .isLessThan(json.path("separateMachines").asInt());
        assertThat(plot).startsWith("<svg").doesNotContain("NaN");
    }
}
