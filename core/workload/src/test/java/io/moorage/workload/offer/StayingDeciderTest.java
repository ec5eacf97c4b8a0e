package io.moorage.workload.offer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StayingDeciderTest {
    private static Verdict after(Duration time) {
        var offer = Agents.maintained(Agents.offer("o1", "1", 8), time);
        return new StayingDecider<Sizes>().decide(new Sizes(1, 0, 0), Agents.agent(offer));
    }

    @Test
    void shouldBeginNothingOnAnAgentThatLeavesSoonOrNow() {
        // when, then
        assertThat(after(AgentOffer.SOON).sentence())
                .contains("agent '1.host' (1) is scheduled for maintenance from", "stop 15 minutes before");
        assertThat(after(Duration.ofMinutes(-30))).isInstanceOf(Verdict.No.class);
    }

    @Test
    void shouldBeginWhatHasTimeOrComesAfterIt() {
        // when, then
        assertThat(after(AgentOffer.SOON.plusSeconds(1))).isEqualTo(Verdict.YES);
        assertThat(after(Duration.ofHours(-1))).isEqualTo(Verdict.YES);
    }
}
