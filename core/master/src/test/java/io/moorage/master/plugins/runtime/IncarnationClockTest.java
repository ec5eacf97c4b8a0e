package io.moorage.master.plugins.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.Incarnation;
import io.moorage.endpoints.SteadyClock;
import io.moorage.master.plugins.LedPlugins;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class IncarnationClockTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration BACK = Duration.ofDays(-1);

    private Instant wall = START;
    private final IncarnationClock clock = new IncarnationClock(new SteadyClock(() -> wall, () -> 0, () -> 0));

    @Test
    void shouldHideAStepFromOneSchedulerAndReportItToTheNext() {
        restart(1);
        wall = wall.plus(BACK);
        assertThat(clock.instant()).isEqualTo(START);
        assertThat(clock.pendingStep()).isEqualTo(BACK);

        assertThat(restart(2)).isEqualTo(BACK);
        assertThat(clock.instant()).isEqualTo(wall);
        assertThat(restart(3)).isZero();
    }

    @Test
    void shouldNotReportAStepFromBeforeTheLeadership() {
        clock.instant();
        wall = wall.plus(BACK);

        assertThat(restart(1)).isZero();
        assertThat(clock.instant()).isEqualTo(wall);
    }

    private Duration restart(long number) {
        return clock.restart(new Incarnation(LedPlugins.NO_EPOCH, number));
    }
}
