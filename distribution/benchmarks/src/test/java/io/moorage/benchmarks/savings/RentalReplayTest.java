package io.moorage.benchmarks.savings;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.replay.trace.Workload;
import io.moorage.replay.trace.Workload.BatchTask;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class RentalReplayTest {
    @Test
    void shouldBillBootAndIdleTime() {
        var workload = new Workload(List.of(), List.of(new BatchTask(0, 600, 40, 40), new BatchTask(0, 600, 40, 40)));

        var result = new RentalReplay(workload).rented(60);

        assertThat(result.started()).isEqualTo(2);
        assertThat(result.meanWaitSeconds()).isBetween(120.0, 150.0);
        assertThat(result.machineHours() * 3600 / 2).isBetween(120.0 + 600 + 60, 120.0 + 600 + 90);
    }

    @Test
    @Tag("full")
    @Tag("simulation")
    void shouldCostLessThanFixedMachinesForThePeak() {
        var workload = new WorkloadGenerator(1, Duration.ofHours(1)).generate(0, 40);

        var rented = new RentalReplay(workload).rented(60);
        var fixed = new RentalReplay(workload).fixed(rented.peak());

        assertThat(rented.meanWaitSeconds()).isLessThan(120.0 + 30);
        assertThat(rented.machineHours()).isBetween(RentalBenchmark.neededHours(workload), fixed.machineHours());
    }
}
