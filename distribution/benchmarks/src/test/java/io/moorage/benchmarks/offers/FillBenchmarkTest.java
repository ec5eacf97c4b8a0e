package io.moorage.benchmarks.offers;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import org.junit.jupiter.api.Test;

class FillBenchmarkTest {
    private static final Resources TASK = Resources.of(16, 1_000, 0);

    @Test
    void shouldReportNoShareErrorWhenDemandIsMet() {
        assertThat(errorForFourTasks(Resources.of(64, 4_000, 0))).isZero();
    }

    @Test
    void shouldMeasureShortfallAndExcessInAgents() {
        assertThat(errorForFourTasks(Resources.NONE)).isEqualTo(1.0);
        assertThat(errorForFourTasks(Resources.of(48, 3_000, 0))).isEqualTo(0.25);
        assertThat(errorForFourTasks(Resources.of(64, 248_000, 0))).isEqualTo(0.5);
    }

    private static double errorForFourTasks(Resources allocated) {
        return FillBenchmark.shareError(allocated, TASK, 4);
    }
}
