package io.moorage.simulation;

import io.moorage.simulation.Load.Kind;
import io.moorage.simulation.Load.Size;
import io.moorage.simulation.Observed.Run;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** I30: nothing is killed in vain. I32: no service loses its last instance while a machine could be had. */
record KillJudge(Observed seen) {
    /** The longest grace period, and a second for messages. */
    private static final int GRACE = 6;
    /** The time from a kill until the work that it makes room for must run. */
    private static final int FOLLOW_UP = GRACE + 4;

    /** Call it every second. */
    void look() {
        for (var load : seen.loads.values()) {
            rentableFor(load);
        }
    }

    /** Returns for how long a machine could have been had for the workload. A pool must first try its broken types. */
    private double rentableFor(Load load) {
        return seen.heldFor(seen.brokenTypes() == 0 && seen.rentable(load, host -> true), "rentable", load);
    }

    void ended(Run run) {
        var load = run.load;
        if (!run.killed() || load.kind == Kind.EVERY_AGENT || load.changedAt > run.stoppedAt() - GRACE) {
            return;
        }
        if (Math.abs(run.host.joinedAt - seen.poolChangedAt) < 2 && run.stoppedAt() < run.host.joinedAt + GRACE) {
            return; // Lower limits gave the machine up while it was joining.
        }
        var lost = lostWith(run);
        if (lost.stream().anyMatch(member -> member.host.leavingAt > Observed.NEVER)) {
            if (load.kind == Kind.SERVICE) {
                judgeMove(run);
            }
        } else if (run.revocable) {
            seen.world.after(Duration.ofSeconds(FOLLOW_UP), () -> judgeEviction(run));
        } else if (load.running.isEmpty() || load.kind != Kind.GANG) {
            var rentable = seen.loads.values().stream()
                    .filter(other -> rentableFor(other) > GRACE + FOLLOW_UP)
                    .toList();
            seen.world.after(Duration.ofSeconds(FOLLOW_UP), () -> judgeVictims(lost, rentable));
        }
    }

    private List<Run> lostWith(Run run) {
        return run.load.kind != Kind.GANG
                ? List.of(run)
                : seen.runs.stream()
                        .filter(other -> other.load.equals(run.load) && Math.abs(other.start - run.start) < 1)
                        .toList();
    }

    private void judgeMove(Run run) {
        var load = run.load;
        double sinceNotice = seen.now() - run.host.leavingAt;
        boolean possible = rentableFor(load) >= sinceNotice && seen.poolChangedAt < run.host.leavingAt;
        seen.require(
                !load.running.isEmpty() || !possible,
                "I32: %s was the last instance, and a machine could be had since the notice or drain.",
                run);
        if (load.running.stream().anyMatch(other -> other.host.joinedAt > run.host.leavingAt)) {
            seen.world.reach("instance moved to a new machine");
        }
    }

    /** Leaves evictions for memory to {@link ReclaimingHost}. A machine may be returned with its revocable tasks. */
    private void judgeEviction(Run victim) {
        double at = victim.stoppedAt();
        if (victim.host.exists() && Math.max(victim.host.shrankAt, seen.changedAt) < at - 1) {
            seen.require(
                    seen.runs.stream()
                            .anyMatch(run -> run.start > at - 1
                                    && !run.load.equals(victim.load)
                                    && (run.host.equals(victim.host) || foundOtherRoom(run, at))),
                    "I30: %s was evicted, but no other work took its room.",
                    victim);
            seen.world.reach("eviction for another role");
        }
    }

    /** Judges a preempted or handed-over task, or a gang. A change of a definition meanwhile may have withdrawn the waiting work. */
    private void judgeVictims(List<Run> lost, List<Load> rentable) {
        var load = lost.getFirst().load;
        double at = lost.stream().mapToDouble(Run::stoppedAt).min().orElseThrow();
        if (seen.changedAt > at - 1) {
            return;
        }
        var started = seen.runs.stream()
                .filter(run -> run.start > at - 1 && !run.revocable && !run.load.role.equals(load.role))
                .toList();
        var successors = started.stream()
                .filter(run -> lost.stream().anyMatch(victim -> victim.host.equals(run.host)))
                .toList();
        boolean needed = lost.stream().anyMatch(victim -> overfull(victim, lost, at, Stream.empty()));
        seen.require(
                needed
                        || (!successors.isEmpty() && (seen.guarantee > 0 || grewIntoEarlierRoom(lost.getFirst(), at)))
                        || started.stream().anyMatch(run -> foundOtherRoom(run, at)),
                "I30: %s was killed, but no other role needed its room.",
                lost);
        if (!needed) {
            return;
        }
        seen.world.reach(load.kind == Kind.ENGINE ? "hand-over" : "preempted " + load.kind);
        seen.require(
                load.kind != Kind.GANG
                        || lost.stream()
                                .anyMatch(victim -> overfull(
                                        victim, lost, at, singles(victim, at).limit(lost.size() - 1L))),
                "I30: the gang %s was killed where fewer single tasks would have done.",
                lost);
        seen.require(
                load.kind == Kind.ENGINE
                        || !rentable.contains(load)
                        || successors.stream().anyMatch(run -> !rentable.contains(run.load)),
                "I30: %s was preempted and needs a machine, which %s could have had instead.",
                lost,
                successors);
    }

    /**
     * Returns whether the victim's host would be overfull had the lost tasks stayed and the substitutes been killed. A gang that
     * started while the victim still ran had a hold, and did not take the victim's room.
     */
    private boolean overfull(Run victim, List<Run> lost, double at, Stream<Run> substitutes) {
        var left = seen.runs.stream()
                .filter(run -> run.host.equals(victim.host) && !run.revocable && run.end >= at)
                .filter(run -> lost.contains(run)
                        || ((run.start < at || (run.load.kind == Kind.GANG && run.start < victim.end))
                                ? !run.killed() || run.stoppedAt() > at + 1
                                : !run.load.role.equals(victim.load.role)))
                .map(run -> run.load.size)
                .reduce(victim.host.type.size(), Size::minus);
        left = substitutes.map(run -> run.load.size).reduce(left, Size::plus);
        return left.cpus() < 0 || left.mem() < 0 || left.gpus() < 0;
    }

    /**
     * Returns whether an engine gained workers on a host where an earlier victim was still stopping. That room was the engine's, so
     * the result is the same as if the workers had started first, and one had then been handed over.
     */
    private boolean grewIntoEarlierRoom(Run worker, double at) {
        var onHost =
                seen.runs.stream().filter(run -> run.host.equals(worker.host)).toList();
        long gained = onHost.stream()
                .filter(run -> run.load.equals(worker.load) && run.start > at && run.start < at + GRACE)
                .count();
        long lost = onHost.stream()
                .filter(run -> run.load.equals(worker.load) && run.killed() && Math.abs(run.stoppedAt() - at) < 1)
                .count();
        return worker.load.kind == Kind.ENGINE
                && gained > lost
                && onHost.stream().anyMatch(run -> run.killed() && run.stoppedAt() < at - 1 && run.end > at);
    }

    private Stream<Run> singles(Run member, double at) {
        return seen.runs.stream()
                .filter(run -> run.host.equals(member.host) && run.load.role.equals(member.load.role))
                .filter(run -> run.load.kind == Kind.ARRAY && run.start < at - 1 && run.stoppedAt() > at + 1)
                // A task that waited long enough for a hold may be safe from preemption.
                .filter(run -> run.start < run.load.changedAt + 5);
    }

    /** Returns whether the task started in room that appeared while the victim was stopping. */
    private boolean foundOtherRoom(Run started, double at) {
        return started.start < at + GRACE
                && (started.host.joinedAt > at - 1
                        || seen.runs.stream()
                                .anyMatch(run -> run.host.equals(started.host)
                                        && (!run.killed() || run.stoppedAt() > at + 1)
                                        && run.end > at - 1
                                        && run.end <= started.start));
    }
}
