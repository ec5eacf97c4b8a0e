package io.moorage.benchmarks.savings;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.benchmarks.report.Report;
import io.moorage.binpacking.BinPackingAllocator;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.replay.trace.Workload;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SavingsBenchmarkTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private Report report;

    @BeforeEach
    void createReport(@TempDir Path home) {
        report = new Report(
                new Invocation(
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

    @Test
    void shouldEvictTasksOnlyInTheReplayWithMemoryUse() {
        var service = new Workload.Service(6, 240 * 1024, Collections.nCopies(288, 1.0));
        var tasks = IntStream.range(0, 36)
                .mapToObj(i -> new Workload.BatchTask(300 + 7200 * (i / 6), 7000, 14, 14))
                .toList();
        var workload = new Workload(Collections.nCopies(6, service), tasks);

        new SavingsBenchmark(report, workload, Optional.empty()).measureOn(6);
        new MemoryBenchmark(report, workload, 1, Optional.empty()).measureOn(6);

        var json = printed();
        assertThat(json.path("evictions").asInt(-1)).isZero();
        assertThat(json.path("memoryEvictions").asInt()).isPositive();
        assertThat(json.path("memoryLostCpuHours").asDouble()).isPositive();
        assertThat(new MemoryGenerator(1).addTo(workload))
                .isEqualTo(new MemoryGenerator(1).addTo(workload))
                .isNotEqualTo(new MemoryGenerator(2).addTo(workload));
    }

    @Test
    void shouldShowTheProgressOfTheGpuReplayAndWarnOfIgnoredModels(@TempDir Path traces) throws IOException {
        Files.writeString(traces.resolve("node_list.csv"), "cpu_milli,memory_mib,gpu\n8000,1024,2\n");
        var header = "cpu_milli,memory_mib,num_gpu,gpu_milli,gpu_spec\n";
        Files.writeString(traces.resolve("pod_list_a.csv"), header + "1000,64,1,1000,\n");
        Files.writeString(traces.resolve("pod_list_b.csv"), header + "1000,64,1,1000,T4|P100\n1000,64,1,1000,\n");

        GpuBenchmark.measure(report, traces, 1, 1, Optional.empty());

        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("pod_list_a.csv, seed 1, arrivals: 1 of 3")
                .contains("Warning: pod_list_b.csv: the replay ignores the column 'gpu_spec', which 1 of 2 tasks set.")
                .containsOnlyOnce("Warning");
    }

    private JsonNode printed() {
        report.print();
        return Json.read(out.toString(StandardCharsets.UTF_8).lines().toList().getLast());
    }
}
