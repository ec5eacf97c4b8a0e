package io.moorage.master.usage;

import static io.moorage.master.usage.UsageFixture.MIDNIGHT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.moorage.api.Resources;
import io.moorage.api.TaskUsage;
import io.moorage.engine.state.Sight;
import io.moorage.engine.turn.Turn;
import io.moorage.link.ToMaster;
import io.moorage.master.usage.history.Block;
import io.moorage.master.usage.history.Resolution;
import io.moorage.master.usage.history.UsageStore;
import io.moorage.master.usage.report.UsageParameters;
import io.moorage.master.usage.report.UsageReports;
import io.moorage.master.usage.report.UsageSeries;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks totals and file sizes at 5,000 workloads and 100,000 tasks, and prints the CPU time of each step. */
@Tag("full")
@Tag("scenarios")
class UsageScaleTest {
    private static final int TASKS = 100_000;
    private static final int WORKLOADS = 5_000;
    private static final int DAYS = 30;
    private static final long DAY = Resolution.DAY.millis();

    private long cpuNanos;

    @Test
    void shouldAccountForALargeClusterInSmallFiles(@TempDir Path directory) throws IOException {
        var cluster = new UsageFixture();
        var ledger = new UsageLedger(cluster.state(), MIDNIGHT);
        var size = Resources.of(0.5, 256, 0);
        var launches = IntStream.range(0, TASKS)
                .mapToObj(i -> cluster.launch("t" + i, "job" + i % WORKLOADS, size)
                        .changes()
                        .getFirst())
                .toList();
        var random = new Random(1);
        var samples = IntStream.range(0, TASKS)
                .mapToObj(i -> new TaskUsage(UsageFixture.task("t" + i), random.nextDouble(), random.nextInt(1 << 28)))
                .toList();
        var store = new UsageStore(directory);
        store.write(new Block(Resolution.DAY, MIDNIGHT - DAY, MIDNIGHT, DAY), ledger.take(MIDNIGHT));
        print("setup", 1);

        launches.forEach(launch -> ledger.follow(new Turn(1, List.of(launch), List.of(), cluster.state()), MIDNIGHT));
        print("one launch", TASKS);
        var days = new ArrayList<UsageSums>();
        for (int day = 0; day < DAYS; day++) {
            ledger.measure(
                    UsageFixture.AGENT, new ToMaster.UsageReport(Duration.ofSeconds(5), samples), MIDNIGHT + day * DAY);
            days.add(ledger.take(MIDNIGHT + (day + 1) * DAY));
        }
        print("measurements of all tasks", DAYS);
        for (int day = 0; day < DAYS; day++) {
            store.write(
                    new Block(Resolution.DAY, MIDNIGHT + day * DAY, MIDNIGHT + (day + 1) * DAY, DAY), days.get(day));
        }
        print("one file", DAYS);
        var now = Instant.ofEpochMilli(MIDNIGHT + DAYS * DAY);
        var report = new UsageReports(store)
                .hours(new UsageParameters(Map.of("from", List.of("30d")), Set.of()), Sight.ALL, now)
                .json()
                .get();
        print("report of 30 days", 1);
        var series = new UsageSeries(
                        new UsageParameters(Map.of("from", List.of("30d"), "workload", List.of("job7")), Set.of()),
                        Sight.ALL,
                        now)
                .read(store);
        print("plot of 30 days", 1);

        assertThat(report.path("total").asInt()).isEqualTo(WORKLOADS);
        assertThat(report.at("/totals/allocated/cpus").asDouble()).isCloseTo(0.5 * TASKS * 24 * DAYS, within(1e-3));
        assertThat(series.at("/cpus/allocated")).hasSize(DAYS).allMatch(mean -> mean.asDouble() == 10);
        try (var files = Files.list(directory)) {
            long bytes = files.mapToLong(file -> file.toFile().length()).max().orElseThrow();
            System.out.printf("usage: %d bytes per file%n", bytes);
            assertThat(bytes).isLessThan(400_000);
        }
    }

    private void print(String step, int times) {
        long before = cpuNanos;
        cpuNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        System.out.printf("usage: %s: %.4f ms%n", step, (cpuNanos - before) / 1e6 / times);
    }
}
