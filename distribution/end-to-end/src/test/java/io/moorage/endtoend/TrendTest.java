package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrendTest {
    private static final int MINUTES = 36;
    private static final long MASTER_KIB = 60 * 1024;

    @Test
    void shouldFindAHeapThatGrowsBySixteenMebibytesAnHourInNoise() {
        for (int seed = 0; seed < 100; seed++) {
            var random = new Random(seed);

            assertThat(heapGrows(minute -> minute * 16 * 1024 / 60 + random.nextInt(1024)))
                    .as("seed " + seed)
                    .isTrue();
        }
    }

    @Test
    void shouldAcceptNoise() {
        for (int seed = 0; seed < 100; seed++) {
            var random = new Random(seed);

            assertThat(heapGrows(minute -> random.nextInt(3 * 1024)))
                    .as("seed " + seed)
                    .isFalse();
        }
    }

    @Test
    void shouldAcceptACacheThatFillsAndThenStays() {
        assertThat(heapGrows(minute -> Math.min(minute, 20) * 1024L)).isFalse();
    }

    @Test
    void shouldAcceptOneStep() {
        for (int at = 0; at < MINUTES; at++) {
            int step = at;

            assertThat(heapGrows(minute -> minute < step ? 0 : 20 * 1024))
                    .as("at " + at)
                    .isFalse();
        }
    }

    @Test
    void shouldIgnoreSpikesAndDips() {
        assertThat(heapGrows(minute -> minute % 5 == 0 ? minute * 10_000L : 0)).isFalse();
        assertThat(heapGrows(minute -> minute % 5 == 0 ? -MASTER_KIB : minute * 1024L))
                .isTrue();
    }

    @Test
    void shouldFindOneLeakedThreadAMinute() {
        var trend = Trend.ofMinimums(samples(minute -> 140 + minute));

        assertThat(trend).isEqualTo(new Trend(149, 158, 167));
        assertThat(trend.keepsGrowing(trend.tolerance(SoakLevels.Measure.THREADS.noise, 1)))
                .isTrue();
        assertThat(trend.keepsGrowing(trend.tolerance(SoakLevels.Measure.THREADS.noise, 2)))
                .isFalse();
    }

    @Test
    void shouldAcceptThreadsThatExitAfterEachBurst() {
        var trend = Trend.ofMinimums(samples(minute -> minute % 5 == 0 ? 140 : 140 + minute));

        assertThat(trend.keepsGrowing(trend.tolerance(SoakLevels.Measure.THREADS.noise, 1)))
                .isFalse();
    }

    @Test
    void shouldRejectTooFewSamples() {
        assertThatThrownBy(() -> Trend.of(List.of(1L, 2L, 3L))).hasMessage("A trend needs 12 samples; got 3.");
    }

    private static boolean heapGrows(IntToLongFunction addedKib) {
        var trend = Trend.of(samples(minute -> MASTER_KIB + addedKib.applyAsLong(minute)));
        return trend.keepsGrowing(trend.tolerance(SoakLevels.Measure.HEAP_KIB.noise, 1));
    }

    private static List<Long> samples(IntToLongFunction byMinute) {
        return IntStream.range(0, MINUTES).mapToLong(byMinute).boxed().toList();
    }
}
