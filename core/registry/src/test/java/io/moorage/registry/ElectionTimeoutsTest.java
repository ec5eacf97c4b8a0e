package io.moorage.registry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ElectionTimeoutsTest {
    private long millis;
    private final ElectionTimeouts timeouts = new ElectionTimeouts(() -> millis * 1_000_000);

    @BeforeEach
    void start() {
        run(60_000);
    }

    @Test
    void shouldNotExtendOnAnIdleHost() {
        timeouts.silenceEnded(RaftSettings.HEARTBEAT_MILLIS + 50);

        assertThat(timeouts.extensionMillis()).isZero();
    }

    @Test
    void shouldCoverAPauseBeforeTheTickingThreadHasResumed() {
        millis += 5_000;

        assertThat(timeouts.extensionMillis()).isGreaterThan(5_000);
    }

    @Test
    void shouldExtendAfterASilenceOfPeersAndRecover() {
        timeouts.silenceEnded(2_000);
        assertThat(timeouts.extensionMillis()).isEqualTo(6_000);

        run(600_000);
        assertThat(timeouts.extensionMillis()).isZero();
    }

    @Test
    void shouldNotCountItsOwnPauseAsSilenceOfAPeer() {
        millis += 20_100;
        assertThat(timeouts.withoutOwnPause(20_150)).isEqualTo(150);

        run(30_000);
        assertThat(timeouts.withoutOwnPause(50_150)).isEqualTo(30_150);
        assertThat(timeouts.withoutOwnPause(25_000)).isEqualTo(25_000);
    }

    private void run(long duration) {
        for (long end = millis + duration; millis < end; ) {
            millis += ElectionTimeouts.TICK_MILLIS;
            timeouts.tick();
        }
    }
}
