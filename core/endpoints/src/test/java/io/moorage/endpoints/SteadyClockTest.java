package io.moorage.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class SteadyClockTest {
    private Instant wall = Instant.parse("2026-01-01T00:00:00Z");
    private long nanos;
    private long suspendedNanos = 42;
    private final SteadyClock clock = new SteadyClock(() -> wall, () -> nanos, () -> suspendedNanos);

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

    @Test
    void shouldNotTakeASuspensionForAStep() {
        clock.read();
        suspendedNanos += Duration.ofHours(8).toNanos();
        pass(Duration.ofSeconds(1), Duration.ofHours(8));
        assertThat(clock.instant()).isEqualTo(wall);

        pass(Duration.ofSeconds(1), Duration.ofHours(1));
        assertThat(clock.read().steps()).isEqualTo(Duration.ofHours(1));
    }

    @Test
    void shouldSeeAStepWithTheHostsOwnClocks() {
        var real = new SteadyClock(() -> Instant.now().plusNanos(nanos));
        real.read();
        nanos = Duration.ofDays(1).toNanos();
        assertThat(real.read().steps()).isBetween(Duration.ofHours(23), Duration.ofHours(25));
    }

    private void pass(Duration elapsed, Duration step) {
        nanos += elapsed.toNanos();
        wall = wall.plus(elapsed).plus(step);
    }
}
