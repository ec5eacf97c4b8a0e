package io.moorage.registry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SilenceTimeoutTest {
    private final SilenceTimeout timeout = new SilenceTimeout();

    @Test
    void shouldExpireForOneFollowerAtATime() {
        assertThat(timeout.expired(1_199, 0, 0, 0)).isFalse();
        assertThat(timeout.expired(1_200, 0, 0, 0)).isTrue();
        assertThat(timeout.expired(1_200, 0, 0, 1)).isFalse();
        assertThat(timeout.expired(1_400, 0, 0, 1)).isTrue();
    }

    @Test
    void shouldExtendTheTimeoutAfterALocalPauseUntilTheNextHeartbeat() {
        assertThat(timeout.expired(3_000, 0, 2_900, 0)).isFalse();
        assertThat(timeout.expired(3_050, 0, 0, 0)).isFalse();
        assertThat(timeout.expired(20, 0, 0, 0)).isFalse();
        assertThat(timeout.expired(1_200, 0, 0, 0)).isTrue();
    }

    @Test
    void shouldAddTheBackoff() {
        assertThat(timeout.expired(6_199, 5_000, 0, 0)).isFalse();
        assertThat(timeout.expired(6_200, 5_000, 0, 0)).isTrue();
    }
}
