package io.moorage.benchmarks.colocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.moorage.benchmarks.report.Figures;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenLoadTest {
    @Test
    void shouldVaryTheUseFromAFifthToTwoThirds() {
        var arrivals = OpenLoad.arrivals(100, 10, 1);

        assertThat(arrivals).isSorted();
        assertThat(useAround(arrivals, 0.2)).isCloseTo(0.2, within(0.02));
        assertThat(useAround(arrivals, 5)).isCloseTo(0.667, within(0.02));
    }

    @Test
    void shouldLeaveTheLoadGeneratorOutOfTheBusyShare() {
        var window = new Window(2, new Figures(), List.of(new Window.Step(10, 8, 7, 4)));

        assertThat(window.busy()).isEqualTo(15.0 / 16);
    }

    private static double useAround(long[] arrivals, double second) {
        long count = Arrays.stream(arrivals)
                .filter(time -> Math.abs(time / 1e9 - second) < 0.2)
                .count();
        return count * OpenLoad.REQUEST_SECONDS / 0.4 / 100;
    }
}
