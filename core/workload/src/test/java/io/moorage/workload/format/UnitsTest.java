package io.moorage.workload.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnitsTest {
    @ParameterizedTest
    @CsvSource({"256MiB, 256", "1.5GiB, 1536", "512m, 512", "2Gi, 2048", "1 GB, 953.675", "1B, 0.001", "0, 0"})
    void shouldReadSizes(String text, double mib) {
        assertThat(Units.mib(text)).contains(mib);
    }

    @ParameterizedTest
    @CsvSource({"30s, PT30S", "1.5h, PT90M", "1h30m, PT90M", "250ms, PT0.25S", "2d, PT48H", "0, PT0S"})
    void shouldReadDurations(String text, Duration duration) {
        assertThat(Units.duration(text)).contains(duration);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "256", "-1s", "1e3s", "s", "1,5h", "5 minutes", "1MiBs", "NaN"})
    void shouldRejectAnAmountWithoutAClearUnit(String text) {
        assertThat(Units.mib(text)).isEmpty();
        assertThat(Units.duration(text)).isEmpty();
        assertThat(Units.fraction(text)).isEmpty();
    }

    @Test
    void shouldReadWhatItPrints() {
        var random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            double mib = random.nextInt(100_000)
                    * List.of(1, 1000, 1_024_000).get(i % 3).doubleValue()
                    / 1000;
            var duration = Duration.ofMillis(
                    random.nextInt(100_000) * List.of(1L, 1000L, 3_600_000L).get(i % 3));
            double fraction = random.nextInt(10_000) / 10_000.0;

            assertThat(Units.mib(Units.size(mib))).contains(mib);
            assertThat(Units.duration(Units.text(duration))).contains(duration);
            assertThat(Units.fraction(Units.percent(fraction))).contains(fraction);
        }
    }
}
