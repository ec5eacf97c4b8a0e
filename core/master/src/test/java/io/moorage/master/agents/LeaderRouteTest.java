package io.moorage.master.agents;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LeaderRouteTest {

    @Test
    void shouldSpreadTheNewsOfAnElectionOnlyOverManyAgentsAndWithinTheirTimeout() {
        assertThat(LeaderRoute.delayMillis(3, 0.99)).isEqualTo(3);
        assertThat(LeaderRoute.delayMillis(2_000, 0)).isEqualTo(1);
        assertThat(LeaderRoute.delayMillis(2_000, 0.5)).isEqualTo(1_001);
        assertThat(LeaderRoute.delayMillis(60_000, 0.9999)).isEqualTo(4_000);
    }
}
