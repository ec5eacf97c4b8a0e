package io.moorage.master.storecopy;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.endpoints.storecopy.StoreCopy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyHoldersTest {
    private static final AgentId EAST = new AgentId("east");
    private static final AgentId WEST = new AgentId("west");
    private static final Duration LONG = CopyHolders.PATIENCE.plusSeconds(1);

    private Instant now = Instant.EPOCH;
    private final CopyHolders holders = new CopyHolders(() -> now);

    @Test
    void shouldWaitForARebootButReplaceAHolderThatFails() {
        assertThat(holders.choose(List.of(EAST, WEST), id -> true, false)).contains(EAST);
        assertThat(holders.choose(List.of(WEST), id -> true, false)).contains(EAST);
        holders.reported(false, "east", new StoreCopy.Result("", "Its disk is too full."));
        assertThat(holders.problem()).get().asString().contains("'east'", "too full");

        now = now.plus(LONG);

        assertThat(holders.choose(List.of(EAST, WEST), id -> true, false)).contains(WEST);
        holders.reported(false, "west", new StoreCopy.Result("/copy", ""));
        assertThat(holders.problem()).isEmpty();
    }

    @Test
    void shouldReportASilentHolderUntilItIsGone() {
        holders.choose(List.of(EAST), id -> true, false);
        now = now.plus(LONG);

        holders.choose(List.of(), id -> true, false);
        assertThat(holders.problem()).get().asString().contains("out of date");

        assertThat(holders.choose(List.of(), id -> false, false)).isEmpty();
        assertThat(holders.problem()).isEmpty();
    }

    @Test
    void shouldAskAnAgentOnlyWhileNoMasterCopies() {
        assertThat(holders.choose(List.of(EAST), id -> true, true)).isEmpty();
        now = now.plus(LONG);
        assertThat(holders.choose(List.of(EAST), id -> true, true)).contains(EAST);
    }
}
