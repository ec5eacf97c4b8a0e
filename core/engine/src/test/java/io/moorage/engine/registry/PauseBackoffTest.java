package io.moorage.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PauseBackoffTest {
    private long nanos;
    private final PauseBackoff backoff = new PauseBackoff(() -> nanos);

    @ParameterizedTest
    @CsvSource({"-5, 0", "400, 0", "1000, 2400", "5000, 10000", "10001, 0"})
    void shouldExtendByAMultipleOfAPauseThatIsNeitherNormalNorAnOutage(long pause, long extension) {
        backoff.observe(pause);

        assertThat(backoff.extensionMillis()).isEqualTo(extension);
    }

    @Test
    void shouldHoldTheExtensionAndThenDecayToZero() {
        backoff.observe(5_000);

        assertThat(after(120)).isEqualTo(10_000);
        backoff.observe(500);
        assertThat(after(30)).isEqualTo(5_000);
        assertThat(after(400)).isZero();
    }

    @Test
    void shouldStayExtendedWhilePausesRecur() {
        for (int minute = 0; minute < 10; minute++) {
            backoff.observe(1_400);

            assertThat(after(60)).isEqualTo(4_000);
        }
    }

    private long after(int seconds) {
        nanos += Duration.ofSeconds(seconds).toNanos();
        return backoff.extensionMillis();
    }
}
