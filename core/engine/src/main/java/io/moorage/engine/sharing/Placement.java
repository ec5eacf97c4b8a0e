package io.moorage.engine.sharing;

import io.moorage.api.Devices;
import io.moorage.api.Resources;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** An assignment of some units of work to agents. Making one changes nothing. */
final class Placement {
    private final Work work;
    private final Function<AgentSpace, Devices> devices;
    private final Map<AgentSpace, Part> parts = new LinkedHashMap<>();
    private long tasks;

    /**
     * The tasks on one agent.
     *
     * @param plain what the role's reservations do not cover of the total
     * @param units the units of each task that needs any
     */
    @SuppressWarnings("ArrayRecordComponent") // never changed or compared
    record Part(long[] total, long[] plain, Resources ports, int tasks, List<Resources> units) {}

    /** @param devices what is free on each agent's devices when the tasks start */
    Placement(Work work, Function<AgentSpace, Devices> devices) {
        this.work = work;
        this.devices = devices;
    }

    /** Places up to the given number of units in the order of the agents. Each room is tried on all agents before the next, larger one. */
    static Placement of(
            Work work,
            int units,
            List<AgentSpace> spaces,
            List<Function<AgentSpace, long[]>> rooms,
            Function<AgentSpace, Devices> devices) {
        for (var scope : work.scopes(spaces)) {
            var placement = within(work, units, scope, rooms, devices);
            if (placement.units() > 0) {
                return placement;
            }
        }
        return new Placement(work, devices);
    }

    private static Placement within(
            Work work,
            int units,
            List<AgentSpace> spaces,
            List<Function<AgentSpace, long[]>> rooms,
            Function<AgentSpace, Devices> devices) {
        var placement = new Placement(work, devices);
        var left = work.pieces.stream()
                .mapToLong(piece -> (long) piece.count() * units)
                .toArray();
        for (var room : rooms) {
            for (int i = 0; i < left.length; i++) {
                left[i] -= placement.fill(work.pieces.get(i), spaces, room, left[i]);
            }
        }
        if (placement.units() > 0) {
            return placement;
        }
        // Small tasks in an earlier room can take the place of a large one.
        return rooms.size() > 1 && left.length > 1
                ? within(work, units, spaces, List.of(rooms.getLast()), devices)
                : new Placement(work, devices);
    }

    /** Places up to the wanted number of tasks in the order of the agents, and returns how many fit. */
    long fill(Work.Piece piece, List<AgentSpace> spaces, Function<AgentSpace, long[]> room, long wanted) {
        long left = wanted;
        for (int at = 0; at < spaces.size() && left > 0; at++) {
            var space = spaces.get(at);
            int count = (int) Math.min(left, capacity(piece, space, room.apply(space)));
            if (count > 0 && work.mayUse(piece, space)) {
                add(piece, space, count);
                left -= count;
            }
        }
        return wanted - left;
    }

    /** Returns whether one unit would fit if the agents were empty. */
    static boolean possible(Work work, ClusterSnapshot cluster) {
        return work.scopes(cluster.spaces).stream().anyMatch(scope -> possible(work, cluster, scope));
    }

    private static boolean possible(Work work, ClusterSnapshot cluster, List<AgentSpace> spaces) {
        var placement = new Placement(work, space -> Devices.of(space.agent.info()));
        for (var piece : work.pieces) {
            long left = piece.count();
            for (int at = 0; at < spaces.size() && left > 0; at++) {
                var space = spaces.get(at);
                var all = space.agent.info().resources().allocatableTo(work.role());
                var room = Vectors.minus(cluster.axes.regular(all), work.reserved(space));
                int count = (int) Math.min(left, placement.capacity(piece, space, room));
                if (count > 0 && all.flattened().contains(piece.ports()) && work.suits(piece, space)) {
                    placement.add(piece, space, count);
                    left -= count;
                }
            }
        }
        return placement.units() > 0;
    }

    /** Returns how many more of the tasks fit the agent, given its unreserved room. */
    long capacity(Work.Piece piece, AgentSpace space, long[] room) {
        long count = Vectors.howMany(left(space, room), piece.size());
        if (count > 0 && !piece.units().isEmpty()) {
            count = Math.min(count, beside(space, devices.apply(space)).howMany(piece.units()));
        }
        return count == 0 ? 0 : Math.min(count, slots(piece, space));
    }

    /** Returns what the tasks that are already placed leave of an agent's devices. */
    Devices beside(AgentSpace space, Devices free) {
        var part = parts.get(space);
        return part == null ? free : AgentSpace.after(free, part.units());
    }

    long slots(Work.Piece piece, AgentSpace space) {
        var part = parts.get(space);
        return (long) piece.perAgentMax() - work.assigned(space) - (part == null ? 0 : part.tasks());
    }

    /** Returns the room with the role's reservations, and without what is already placed. */
    long[] left(AgentSpace space, long[] room) {
        var all = space.reservedFor(work.role()).isEmpty() ? room : Vectors.plus(room, work.reserved(space));
        var part = parts.get(space);
        return part == null ? all : Vectors.minus(all, part.total());
    }

    void add(Work.Piece piece, AgentSpace space, int count) {
        var before = parts.get(space);
        var added = Vectors.times(piece.size(), count);
        var total = before == null ? added : Vectors.plus(before.total(), added);
        var ports = before == null ? piece.ports() : before.ports().plus(piece.ports());
        var units = new ArrayList<>(before == null ? List.<Resources>of() : before.units());
        units.addAll(Collections.nCopies(piece.units().isEmpty() ? 0 : count, piece.units()));
        parts.put(
                space,
                new Part(
                        total,
                        Vectors.minus(total, work.reserved(space)),
                        ports,
                        count + (before == null ? 0 : before.tasks()),
                        units));
        tasks += count;
    }

    int units() {
        return (int) (tasks / work.pieces.stream().mapToLong(Work.Piece::count).sum());
    }

    Map<AgentSpace, Part> parts() {
        return parts;
    }

    /** Returns the unreserved amounts on all agents. */
    long[] plain() {
        return parts.values().stream().map(Part::plain).reduce(new long[work.unit.length], Vectors::plus);
    }
}
