package io.moorage.master.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.state.Decided;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentChangesTest {
    @Test
    void shouldKeepOnlyTheLatestNews() {
        var log = new RecentChanges();
        var agent = new AgentId("a");
        for (int i = 0; i <= RecentChanges.ENTRIES_MAX; i++) {
            log.record(
                    List.of(new DurableChange.AgentDrained(agent), new LiveChange.NominationEnded(agent)),
                    Decided.EMPTY,
                    Instant.ofEpochSecond(i));
        }

        assertThat(log.entries()).hasSize(RecentChanges.ENTRIES_MAX);
        assertThat(log.entries().getFirst().at()).isEqualTo(Instant.ofEpochSecond(1));
        assertThat(log.entries().getLast().notice().message()).isEqualTo("Agent 'a' is drained.");
    }
}
