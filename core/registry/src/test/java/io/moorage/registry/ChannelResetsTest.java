package io.moorage.registry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ChannelResetsTest {
    private static final long SECOND = 1_000_000_000;

    private final ChannelResets resets = new ChannelResets();

    @Test
    void shouldNotResetANewChannelForCallsOnTheOldOne() {
        assertThat(resets.failed("a", 0, 3 * SECOND, 0)).isTrue();

        assertThat(resets.failed("a", SECOND, 4 * SECOND, 0)).isFalse();
        assertThat(resets.failed("b", SECOND, 4 * SECOND, 0)).isTrue();
        assertThat(resets.failed("a", 4 * SECOND, 4 * SECOND, 0)).isTrue();
    }

    @Test
    void shouldGiveANewChannelTimeForItsHandshakeOnABusyHost() {
        resets.failed("a", 0, 3 * SECOND, 10_000);

        assertThat(resets.failed("a", 12 * SECOND, 15 * SECOND, 10_000)).isFalse();
        assertThat(resets.failed("a", 13 * SECOND, 16 * SECOND, 10_000)).isTrue();
    }
}
