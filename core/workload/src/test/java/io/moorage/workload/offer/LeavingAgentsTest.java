package io.moorage.workload.offer;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.InverseOffer;
import io.moorage.api.OfferId;
import io.moorage.api.Unavailability;
import io.moorage.api.scheduler.SchedulerCall.AcceptInverseOffers;
import io.moorage.workload.Deliveries;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeavingAgentsTest {
    private static final AgentId AGENT = new AgentId("1");
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final LeavingAgents agents = new LeavingAgents();

    private void ask(Duration after) {
        var window = new Unavailability(Deliveries.NOW.plus(after), Optional.empty());
        var turn = Deliveries.turn();
        agents.asked(
                turn,
                List.of(new InverseOffer(
                        new OfferId("i1"), new FrameworkId("f"), AGENT, window, Optional.empty(), Optional.empty())));
        assertThat(turn.toBatch().calls())
                .containsExactly(new AcceptInverseOffers(List.of(new OfferId("i1")), LeavingAgents.ANSWER));
    }

    private boolean leaving(Duration after) {
        return agents.leaving(AGENT, Deliveries.NOW.plus(after));
    }

    private Optional<Instant> in(Duration after) {
        return Optional.of(Deliveries.NOW.plus(after));
    }

    @Test
    void shouldLeaveFromSomeTimeBefore() {
        // when
        ask(AgentOffer.SOON.plus(SECOND));

        // then
        assertThat(leaving(Duration.ZERO)).isFalse();
        assertThat(agents.nextChange(Deliveries.NOW)).isEqualTo(in(SECOND));
        assertThat(leaving(SECOND)).isTrue();
        assertThat(agents.leaving(new AgentId("2"), Deliveries.NOW.plus(SECOND)))
                .isFalse();
    }

    @Test
    void shouldForgetWhatIsNotAskedAgain() {
        // when
        ask(Duration.ZERO);

        // then
        assertThat(leaving(LeavingAgents.KEPT.minus(SECOND))).isTrue();
        assertThat(agents.nextChange(Deliveries.NOW)).isEqualTo(in(LeavingAgents.KEPT));
        assertThat(leaving(LeavingAgents.KEPT)).isFalse();
        assertThat(agents.nextChange(Deliveries.NOW.plus(LeavingAgents.KEPT))).isEmpty();
    }

    @Test
    void shouldBelieveNewerOffers() {
        // given
        ask(Duration.ZERO);

        // when
        agents.offered(List.of(Agents.maintained(Agents.offer("o1", "1", 1), AgentOffer.SOON.plus(SECOND))));

        // then
        assertThat(leaving(Duration.ZERO)).isFalse();
        assertThat(leaving(SECOND)).isTrue();

        // when
        agents.offered(List.of(Agents.offer("o2", "2", 1), Agents.offer("o3", "1", 1)));

        // then
        assertThat(leaving(SECOND)).isFalse();
    }
}
