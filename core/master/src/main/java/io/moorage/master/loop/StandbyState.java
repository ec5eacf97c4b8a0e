package io.moorage.master.loop;

import io.moorage.engine.state.ClusterState;
import io.moorage.grid.Copy;
import io.moorage.grid.LeaderPosition;
import io.moorage.grid.Replica;
import java.util.Optional;

/** This master's {@link Replica} on the system clock. Empty while the master leads. Thread-safe. */
public final class StandbyState {
    private Replica replica = Replica.NONE;

    /** Returns the copy, or {@link Published#NOTHING} if the standby is cut off or lags. */
    public synchronized Published current() {
        return replica.current(System.nanoTime())
                .map(copy -> new Published(copy.state().live().epoch(), copy.sequence(), copy.state()))
                .orElse(Published.NOTHING);
    }

    /** Records the leader's position, which was requested at that time, and returns whether the copy includes it. */
    public synchronized boolean confirm(LeaderPosition position, long requestedNanos) {
        replica = replica.reported(position);
        boolean included = replica.includes(position);
        if (included) {
            replica = replica.confirmed(requestedNanos);
        }
        return included;
    }

    synchronized void update(Copy copy) {
        replica = replica.with(copy);
    }

    /** Gives up the copy, and returns its state if a new leader may serve it. */
    synchronized Optional<ClusterState> promote(long registryTerm) {
        var inheritance = replica.inheritance(registryTerm, System.nanoTime());
        replica = Replica.NONE;
        return inheritance;
    }
}
