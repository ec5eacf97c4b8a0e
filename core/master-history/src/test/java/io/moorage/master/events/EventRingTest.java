package io.moorage.master.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.turn.Turn;
import io.moorage.link.ReclaimEstimate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EventRingTest {
    @Test
    void shouldNeitherSendEstimatesNorDropEventsForThem() {
        var ring = new EventRing(1, 1);
        var start = ring.newest();
        var agent = new AgentId("a");
        var estimate = new LiveChange.ReclaimEstimated(agent, ReclaimEstimate.UNREPORTED);
        var admitted =
                new DurableChange.AgentAdmitted(agent, 0, "host", Instant.EPOCH, Resources.NONE, Optional.empty());

        ring.released(new Turn(1, List.of(admitted, estimate), List.of(), ClusterState.EMPTY));
        ring.released(new Turn(2, List.of(estimate), List.of(), ClusterState.EMPTY));

        assertThat(ring.after(start)).isInstanceOfSatisfying(EventRing.Next.Turn.class, next -> {
            assertThat(next.entry().buffer().toString())
                    .contains("AgentAdmitted")
                    .doesNotContain("Reclaim");
            assertThat(ring.after(next.entry().sequence())).isInstanceOf(EventRing.Next.Nothing.class);
        });
    }
}
