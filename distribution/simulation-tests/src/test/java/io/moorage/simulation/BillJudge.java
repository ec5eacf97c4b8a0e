package io.moorage.simulation;

import io.moorage.simulation.Load.Kind;
import io.moorage.simulation.Observed.Host;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** I31: no machine is paid for without need. */
final class BillJudge {
    /** A survey every five seconds, and the call to the provider. */
    private static final int REACTION = 7;
    /** Two surveys, the grace period of the last tasks and the call to the provider. */
    private static final int RETURN = 20;
    /** The time that schedulers get to use a new machine. */
    private static final int LAUNCH = 30;

    private final Observed seen;
    /** The machines that only one workload can have caused. */
    private final Map<Host, Load> rentedFor = new HashMap<>();
    /** When a machine that was rented for a workload had last stood idle beside it for {@link #LAUNCH}. */
    private final Map<Load, Double> spurnedAt = new HashMap<>();

    private double gangAwaitedAt = Observed.NEVER;
    private double belowMinAt = Observed.NEVER;

    BillJudge(Observed seen) {
        this.seen = seen;
    }

    void created(Host machine) {
        double recently = seen.now() - REACTION;
        if (seen.poolChangedAt > recently) {
            return;
        }
        seen.require(!seen.overLimits(), "I31: %s exceeds the pool's maximum or budget.", machine);
        if (belowMinAt > recently && seen.pool.min() > 0) {
            return;
        }
        var users = seen.loads.values().stream()
                .filter(load -> (load.regular() || evictedThrice(load))
                        && load.waitedAt > recently
                        && seen.places(load, machine.type) > 0)
                .filter(load -> spurnedAt.getOrDefault(load, Observed.NEVER) <= seen.poolChangedAt + LAUNCH)
                .toList();
        seen.require(!users.isEmpty(), "I31: %s was rented, but no waiting work can use it.", machine);
        if (users.size() == 1) {
            rentedFor.put(machine, users.getFirst());
        }
    }

    /** Such a task requests regular resources, so that it can finish. */
    private boolean evictedThrice(Load load) {
        return seen.runs.stream()
                .filter(run -> run.load.equals(load) && run.revocable && run.killed())
                .filter(run -> !load.finished.contains(run.index()))
                .collect(Collectors.groupingBy(Observed.Run::index, Collectors.counting()))
                .values()
                .stream()
                .anyMatch(count -> count >= 3);
    }

    /** Call it every second. */
    void look() {
        double now = seen.now();
        if (seen.poolChangedAt >= now - 1) {
            rentedFor.clear(); // Running a pool again asks it to retry.
        }
        var machines = seen.machines();
        var open = machines.stream().filter(Host::open).toList();
        long defined = open.stream()
                .filter(host -> seen.pool.types().contains(host.type))
                .count();
        belowMinAt = defined < seen.pool.min() || seen.overLimits() ? now : belowMinAt;
        for (var load : seen.loads.values()) {
            if (load.kind == Kind.GANG
                    && load.missing() > 0
                    && machines.stream().anyMatch(host -> host.joinedAt == Observed.NEVER)) {
                gangAwaitedAt = now;
            }
            boolean spurns = load.needsAbsentPort
                    && load.missing() > 0
                    && open.stream().anyMatch(host -> host.idle() && load.equals(rentedFor.get(host)));
            if (seen.heldFor(spurns, "spurns", load) >= LAUNCH) {
                spurnedAt.put(load, now);
                seen.world.reach("machine lacks a port");
            }
        }
        // Only a machine that stands idle beside such work shows the pool that it cannot take it.
        boolean portAwaited = seen.loads.values().stream().anyMatch(load -> load.needsAbsentPort && load.missing() > 0);
        long staying = seen.overLimits() ? open.stream().filter(Host::idle).count() : open.size();
        for (var host : machines) {
            boolean expired = now > host.busyAt + Math.max(portAwaited ? LAUNCH : 0, seen.pool.idleSeconds())
                    && now > host.joinedAt + Math.max(LAUNCH, seen.pool.idleSeconds())
                    && now > gangAwaitedAt + LAUNCH
                    && (staying > seen.pool.min() || !seen.pool.types().contains(host.type));
            // An agent that came and went between two surveys looks like one that has not joined yet.
            boolean unseen = !host.open() && host.leavingAt < host.joinedAt + REACTION;
            seen.require(
                    seen.heldFor(host.idle() && (expired || !host.open()), "idle", host)
                            < RETURN + (unseen ? CombinedWorld.JOIN_SECONDS : 0),
                    "I31: %s is still paid for, although it has no regular work.",
                    host);
        }
        var working = open.stream()
                .filter(host -> host.startedAt > seen.poolChangedAt + REACTION)
                .toList();
        seen.require(seen.pool.allows(working, 0, 0), "I31: %s take new tasks beyond the lowered limits.", working);
        if (seen.overLimits() && now > seen.poolChangedAt + REACTION) {
            seen.world.reach("busy machine beyond the limits");
        }
    }
}
