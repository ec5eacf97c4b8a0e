package io.moorage.master.loop;

import io.moorage.api.Epoch;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Sight;
import io.moorage.engine.state.VisibleStateApplier;
import java.util.Optional;

/**
 * What readers see: the state after the last released turn. Immutable.
 *
 * @param epoch of the leadership that released it; absent while this master does not lead
 * @param sequence the number of that turn; 0 before the first
 * @param sight by which something was left out of the state, if anything was
 */
public record Published(Optional<Epoch> epoch, long sequence, ClusterState state, Sight sight) {
    /** While nobody leads here. */
    public static final Published NOTHING = new Published(Optional.empty(), 0, ClusterState.EMPTY);

    public Published(Optional<Epoch> epoch, long sequence, ClusterState state) {
        this(epoch, sequence, state, Sight.ALL);
    }

    /** Whether this is a leader's state, or a standby's copy of it. */
    public boolean leads() {
        return epoch.isPresent() && sequence > 0;
    }

    /** What somebody may see of it; itself if that is all. */
    public Published seenBy(Sight other) {
        return other == Sight.ALL
                ? this
                : new Published(epoch, sequence, VisibleStateApplier.apply(state, other), other);
    }

    /** Whether this master leads and every admitted agent has reported its tasks since the election. */
    public boolean knowsAllTasks() {
        return leads() && state().live().awaited().isEmpty();
    }
}
