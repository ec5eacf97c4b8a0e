package io.moorage.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class SteadyClockTest {
    private Instant wall = Instant.parse("2026-01-01T00:00:00Z");
    private long nanos;
    private final SteadyClock clock = new SteadyClock(() -> wall, () -> nanos);

    @Test
    void shouldCountOnlyElapsedTimeAcrossSteps() {
        var start = clock.instant();
        pass(Duration.ofSeconds(20), Duration.ofDays(1));
        assertThat(clock.read()).isEqualTo(new SteadyClock.Reading(wall, Duration.ofDays(1)));
        pass(Duration.ofSeconds(10), Duration.ofDays(-3));
        assertThat(clock.instant()).isEqualTo(start.plusSeconds(30));
        assertThat(clock.read().steps()).isEqualTo(Duration.ofDays(-2));
    }

    @Test
    void shouldNotTakeDriftOrAPauseForAStep() {
        clock.read();
        for (int i = 0; i < 100; i++) {
            pass(Duration.ofHours(1), Duration.ofSeconds(1));
            assertThat(clock.instant()).isEqualTo(wall);
        }
    }

    private void pass(Duration elapsed, Duration step) {
        nanos += elapsed.toNanos();
        wall = wall.plus(elapsed).plus(step);
    }
}
