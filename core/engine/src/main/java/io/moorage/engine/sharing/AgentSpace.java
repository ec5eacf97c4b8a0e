package io.moorage.engine.sharing;

import io.moorage.api.Devices;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.state.AgentPreference;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** One agent during a pass of the planner. Its vectors shrink as the pass assigns them to work. */
final class AgentSpace {
    final LiveAgent agent;
    final int index;
    final AgentPreference preference;
    String region = "";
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

    /** The units of each task that already has a place here, but does not run yet. */
    final List<Resources> promised = new ArrayList<>(0);

    private final Resources unused;

    AgentSpace(LiveAgent agent, int index, Resources unused, Axes axes) {
        this.agent = agent;
        this.index = index;
        preference = AgentPreference.of(agent);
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

    /** Returns what is free on the devices once the given tasks have gone and the promised ones have started. */
    Devices devices(Predicate<LiveTask> gone) {
        return after(agent.devicesWithout(gone), promised);
    }

    /** Places the tasks that fit. The others wait for tasks that have not gone yet. */
    static Devices after(Devices devices, List<Resources> tasks) {
        var rest = devices;
        for (var task : tasks) {
            rest = rest.fits(task) ? rest.after(task) : rest;
        }
        return rest;
    }

    /**
     * Returns what to withhold for work that needs these amounts. While no device has room for it, that is all of the resource: offers
     * name no device, so any new task could land on the one that is being emptied.
     */
    Resources withholdFor(Work work, Resources amounts, Axes axes) {
        var held = amounts;
        for (var piece : work.pieces) {
            for (var name : piece.units().byName().keySet()) {
                long size = piece.units().thousandths(name);
                var pool = agent.hasDeviceTasks() ? agent.devices().pools().get(name) : null;
                if (pool != null && pool.howMany(size) < amounts.thousandths(name) / size) {
                    var all = Resources.NONE.with(
                            name, new Scalar(agent.info().resources().thousandths(name)));
                    held = held.minusUpTo(all).plus(all);
                    free = Vectors.minus(free, axes.plain(all));
                }
            }
        }
        return held;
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
