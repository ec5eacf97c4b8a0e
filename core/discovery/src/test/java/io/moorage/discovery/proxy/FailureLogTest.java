package io.moorage.discovery.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FailureLogTest {
    private static final long PERIOD = FailureLog.PERIOD.toNanos();

    private final FailureLog log = new FailureLog();

    @Test
    void shouldWarnOnceForEachServiceAndPeriodAndCountTheRest() {
        assertThat(log.add("/web", 502, "First.", 0)).contains("A request to '/web' failed (status 502). First.");
        assertThat(log.add("/web", 502, "Second.", 1)).isEmpty();
        assertThat(log.add("/api", 504, "Other.", 2)).isPresent();
        assertThat(log.add("/web", 502, "Third.", PERIOD - 1)).isEmpty();

        assertThat(log.add("/web", 502, "Fourth.", PERIOD).orElseThrow())
                .endsWith("Fourth. Further failures since the last warning: 2.");
    }

    @Test
    void shouldBoundTheServices() {
        for (int i = 0; i < FailureLog.SERVICES_MAX; i++) {
            assertThat(log.add("/" + i, 502, "", 0)).isPresent();
        }

        assertThat(log.add("/late", 502, "", 0)).isEmpty();
        assertThat(log.add("/late", 502, "", PERIOD)).isPresent();
    }
}
