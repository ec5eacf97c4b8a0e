package io.moorage.grid.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HeartbeatTimeoutTest {
    private long millis;
    private long heartbeat;
    private final HeartbeatTimeout timeout = new HeartbeatTimeout(() -> millis * 1_000_000);

    @BeforeEach
    void runIdle() {
        while (millis < 600_000) {
            beat();
        }
    }

    private void beat() {
        heartbeat++;
        assertThat(check()).isFalse();
    }

    @Test
    void shouldGiveUpASilentMemberSoonOnAnIdleHost() {
        assertThat(millisUntilExpiry()).isEqualTo(7_000);
    }

    @Test
    void shouldNotCountItsOwnPause() {
        millis += 120_000;

        assertThat(millisUntilExpiry()).isEqualTo(6_750);
    }

    @Test
    void shouldWaitLongerAfterALateHeartbeat() {
        for (int i = 0; i < 16; i++) {
            check();
        }
        beat();

        assertThat(millisUntilExpiry()).isEqualTo(17_000);
    }

    @Test
    void shouldWaitLongerAfterAMemberJoins() {
        millisUntilExpiry();
        timeout.expired(Map.of());
        beat();

        assertThat(millisUntilExpiry()).isEqualTo(17_000);
    }

    private long millisUntilExpiry() {
        long start = millis;
        while (!check()) {
            assertThat(millis - start).isLessThan(60_000);
        }
        return millis - start;
    }

    private boolean check() {
        millis += HeartbeatTimeout.CHECK_MILLIS;
        return timeout.expired(Map.of("m2", heartbeat)).contains("m2");
    }
}
