package io.moorage.benchmarks.offers;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.benchmarks.offers.SharingRun.Task;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharingRunTest {
    @Test
    void shouldGiveEachPartitionItsOwnHalfOfThePoolsCores() {
        var cores = SharingLayout.parseCores("\t0-2,7");

        assertThat(SharingLayout.partitions(cores).engineCores()).containsExactly(0, 1);
        assertThat(SharingLayout.partitions(cores).batchCores()).containsExactly(2, 7);
        assertThat(SharingLayout.pool(cores).engineCores()).containsExactly(0, 1, 2, 7);
    }

    @Test
    void shouldMeasureJobsFromTheirSubmission() {
        var run = new SharingRun(
                "Pool", 2, 3, List.of(new Task(0, 0, 1), new Task(0, 1, 2), new Task(1, 3, 4), new Task(1, 3, 4)));

        assertThat(run.meanJobSeconds(Task::onEngine)).isEqualTo(2);
        assertThat(SharingPlot.of(SharingEngine.ray, List.of(run)))
                .contains(
                        "Pool: 50% utilization, mean job 1.5 s, finished after 4.0 s",
                        "<rect x='560.0' y='40.0' width='180.0'", "<rect x='560.0' y='72.0' width='180.0'");
    }
}
