package io.moorage.master.mesos.operator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FrameworkMetricsTest {
    @ParameterizedTest
    @CsvSource({"marathon, marathon", "Jenkins Scheduler, Jenkins%20Scheduler", "a/b, a%2Fb"})
    void shouldMakeOneStepOfAName(String name, String step) {
        assertThat(FrameworkMetrics.step(name)).isEqualTo(step);
    }
}
