package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class ConnectTimeoutTest {
    @Test
    void shouldDoubleOnlyAfterTimeoutsAndResetAfterAResponse() {
        var timeout = new ConnectTimeout();
        var seen = new ArrayList<Long>();

        for (int attempt = 0; attempt < 5; attempt++) {
            timeout.failedAfter(1_000_000);
            seen.add(timeout.millis());
            timeout.failedAfter(timeout.millis() * 1_000_000);
        }
        timeout.responded();

        assertThat(seen).containsExactly(10_000L, 20_000L, 40_000L, 80_000L, 80_000L);
        assertThat(timeout.millis()).isEqualTo(10_000);
    }
}
