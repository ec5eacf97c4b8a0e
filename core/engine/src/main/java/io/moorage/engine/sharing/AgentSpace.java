package io.moorage.engine.sharing;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.state.LiveAgent;
import java.time.Instant;

/** One agent during a pass of the planner. Its vectors shrink as the pass assigns them to work. */
final class AgentSpace {
    final LiveAgent agent;
    final int index;
    /** Unreserved and not assigned. It includes ordinary offers, which come back unless they are used. */
    long[] free;
    /** What stopping tasks are about to free. */
    long[] soon;
    /** Free, but held for work that starts at {@link #gapEnd}. */
    long[] gap;

    Instant gapEnd = Instant.MAX;
    /** Whether this pass has already counted on the agent's free reservations. */
    boolean reservationsTaken;

    /** Whether schedulers are likely to decline the agent, so that making room there would be in vain. */
    boolean maintenanceSoon;

    private final Resources unused;

    AgentSpace(LiveAgent agent, int index, Resources unused, Axes axes) {
        this.agent = agent;
        this.index = index;
        this.unused = unused;
        free = axes.plain(unused);
        soon = axes.zero();
        gap = axes.zero();
    }

    /** Returns the free reservations that any task of the role may use. One with labels belongs to a particular task. */
    Resources reservedFor(Role role) {
        return reservationsTaken || unused.special().isEmpty()
                ? Resources.NONE
                : unused.filter(kind -> kind.allocatableTo(role)
                        && !kind.revocable()
                        && kind.disk().isEmpty()
                        && kind.reservation()
                                .filter(owner -> owner.labels().isEmpty())
                                .isPresent());
    }

    boolean hasFree(Resources ports) {
        return ports.isEmpty() || unused.contains(ports);
    }

    /** Assigns the amounts from stopping tasks first, and returns the part that came from free resources. */
    long[] assign(long[] amounts) {
        var fromFree = Vectors.min(free, Vectors.minus(amounts, soon));
        soon = Vectors.minus(soon, amounts);
        free = Vectors.minus(free, fromFree);
        return fromFree;
    }
}
