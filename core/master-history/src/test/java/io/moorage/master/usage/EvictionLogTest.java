package io.moorage.master.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class EvictionLogTest {
    private final EvictionLog log = new EvictionLog();

    @Test
    void shouldDropTheOldestEntriesAndCountersButKeepTheTotal() {
        for (int i = 0; i <= EvictionLog.ENTRIES_MAX; i++) {
            log.add(eviction("agent" + i), true);
        }

        assertThat(log.recent()).hasSize(EvictionLog.ENTRIES_MAX);
        assertThat(log.recent().getFirst().hostname()).isEqualTo("agent1");
        assertThat(log.recent().getFirst().cause()).hasSize(300);
        assertThat(log.counts()).hasSize(EvictionLog.ENTRIES_MAX);
        assertThat(log.total()).isEqualTo(EvictionLog.ENTRIES_MAX + 1);
    }

    @Test
    void shouldListButNotCountTheEvictionsOfAnotherLeader() {
        log.add(eviction("a"), true);
        log.resetCounts();
        log.add(eviction("a"), false);

        assertThat(log.recent()).hasSize(2);
        assertThat(log.counts()).isEmpty();
        assertThat(log.total()).isZero();
    }

    private static EvictionLog.Entry eviction(String agent) {
        return new EvictionLog.Entry(
                Instant.EPOCH,
                UsageFixture.task("t"),
                UsageFixture.key("eng", "job"),
                new AgentId(agent),
                agent,
                "x".repeat(301),
                0);
    }
}
