package io.moorage.grid;

import io.moorage.engine.state.ClusterState;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A standby's copy, and the rules for when it may be used. Times are nanoseconds of a monotonic clock.
 *
 * @param leader the newest position that a leader reported
 * @param confirmedNanos the last time at which the leader had nothing that the copy lacks
 */
public record Replica(Optional<Copy> copy, LeaderPosition leader, OptionalLong confirmedNanos) {
    public static final Replica NONE = new Replica(Optional.empty(), LeaderPosition.NONE, OptionalLong.empty());

    /** How long event streams and token checks rely on a confirmation. */
    static final Duration CURRENT_FOR = Duration.ofSeconds(3);

    /** How long a new leader relies on a confirmation; includes the election. */
    static final Duration INHERITABLE_FOR = Duration.ofSeconds(10);

    public Replica with(Copy next) {
        return new Replica(Optional.of(next), leader, confirmedNanos);
    }

    /** Records a leader's position. Responses may arrive out of order. */
    public Replica reported(LeaderPosition position) {
        return leader.isBefore(position) ? new Replica(copy, position, confirmedNanos) : this;
    }

    public boolean includes(LeaderPosition position) {
        return includes(position.term(), position.turn());
    }

    private boolean includes(long term, long turn) {
        return copy.filter(own -> own.term() == term && own.sequence() >= turn).isPresent();
    }

    /** Records that the copy includes a position that was requested at that time. */
    public Replica confirmed(long requestedNanos) {
        return confirmedWithin(Duration.ZERO, requestedNanos)
                ? this
                : new Replica(copy, leader, OptionalLong.of(requestedNanos));
    }

    /** Returns the copy, unless the standby is cut off or lags. */
    public Optional<Copy> current(long nanos) {
        return confirmedWithin(CURRENT_FOR, nanos) ? copy : Optional.empty();
    }

    /**
     * Returns the state that a new leader may serve: empty if the copy is old or is known to lack tasks.
     *
     * @param registryTerm the term of the registry's last command, which reveals a leader that the standby missed
     */
    public Optional<ClusterState> inheritance(long registryTerm, long nanos) {
        boolean usable = leader.term() >= registryTerm
                && includes(leader.term(), leader.taskTurn())
                && confirmedWithin(INHERITABLE_FOR, nanos);
        return usable ? copy.map(Copy::state) : Optional.empty();
    }

    private boolean confirmedWithin(Duration age, long nanos) {
        return confirmedNanos.isPresent() && nanos - confirmedNanos.getAsLong() <= age.toNanos();
    }
}
