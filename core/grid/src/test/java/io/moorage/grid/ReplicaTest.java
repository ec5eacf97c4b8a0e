package io.moorage.grid;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.engine.state.ClusterState;
import org.junit.jupiter.api.Test;

class ReplicaTest {
    private static final long TERM = 3;

    private final Replica replica = Replica.NONE
            .with(new Copy(TERM, 10, 0, ClusterState.EMPTY))
            .reported(new LeaderPosition(TERM, 10, 8))
            .confirmed(0);

    @Test
    void shouldIncludeOnlyEarlierTurnsOfItsOwnTerm() {
        assertThat(replica.includes(new LeaderPosition(TERM, 10, 0))).isTrue();
        assertThat(replica.includes(new LeaderPosition(TERM, 11, 0))).isFalse();
        assertThat(replica.includes(new LeaderPosition(TERM + 1, 1, 0))).isFalse();
    }

    @Test
    void shouldExpireWithoutConfirmations() {
        long current = Replica.CURRENT_FOR.toNanos();
        long inheritable = Replica.INHERITABLE_FOR.toNanos();

        assertThat(replica.confirmed(-5).current(current)).isPresent();
        assertThat(replica.current(current + 1)).isEmpty();
        assertThat(replica.inheritance(TERM, inheritable)).isPresent();
        assertThat(replica.inheritance(TERM, inheritable + 1)).isEmpty();
    }

    @Test
    void shouldBeInheritedWhenItLagsOnlyIfNoTaskIsMissing() {
        var withoutLaunch = new LeaderPosition(TERM, 11, 8);
        var withLaunch = new LeaderPosition(TERM, 12, 12);

        assertThat(replica.reported(withoutLaunch).inheritance(TERM, 0)).isPresent();
        assertThat(replica.reported(withLaunch).inheritance(TERM, 0)).isEmpty();
        assertThat(replica.reported(withLaunch).reported(withoutLaunch).inheritance(TERM, 0))
                .isEmpty();
    }

    @Test
    void shouldNotBeInheritedAfterALeaderThatItDidNotFollow() {
        assertThat(replica.inheritance(TERM + 1, 0)).isEmpty();
        assertThat(replica.reported(new LeaderPosition(TERM + 1, 1, 0)).inheritance(TERM, 0))
                .isEmpty();
    }
}
