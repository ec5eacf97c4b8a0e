package io.moorage.simulation;

import io.moorage.simulation.Load.Kind;
import io.moorage.simulation.Load.Size;
import io.moorage.simulation.Observed.Host;
import java.util.Set;

/** I33: nothing starves. Each limit is in seconds without the start of a task. */
record WaitJudge(Observed seen, boolean fairShares) {
    /** The longest filter of the engine's scheduler, and an offer cycle. */
    private static final int OFFER = 35;
    /** The replacement of an idle machine, and a boot. */
    private static final int RENTAL = 50 + 60;
    /** A pool rents nothing while a task's time limit ends sooner than a boot, which it first takes to last this long. */
    private static final int EXPECTED_START = 120;
    /**
     * Three of the longest tasks. A hold on tasks without a time limit lasts as long as the work has waited, so it can expire just
     * before the first and the second end. That is longer than the wait for a turn, a hold's shortest time and one task.
     */
    private static final int TURN = 3 * CombinedWorld.TASK_SECONDS_MAX + 10;
    /** The pause of lending after an eviction, and the wait for regular resources after up to five. */
    private static final int LENDING = 25 + 40;

    /** Call it every second. */
    void look() {
        for (var load : seen.loads.values()) {
            load.waitedAt = load.missing() > 0 ? seen.now() : load.waitedAt;
        }
        for (var load : seen.loads.values()) {
            boolean waits = load.missing() > 0 && load.startedAt < seen.now() - 1;
            switch (load.kind) {
                case EVERY_AGENT -> judgeEveryAgent(load);
                case REVOCABLE -> judgeRevocable(load, waits);
                default -> judgeRegular(load, waits);
            }
        }
    }

    /** Returns whether any work waits against one of the limits. */
    boolean pending() {
        return seen.anyHolds(Set.of("fits", "rentable while waiting", "shut out", "unfair"));
    }

    private void judgeRegular(Load load, boolean waits) {
        boolean fits = waits && seen.fits(load, Host::free);
        seen.require(
                seen.heldFor(fits && seen.keptFrom(load) == 0 && !mayBeHeld(load), "fits", load) < OFFER,
                "I33: %s waits beside free resources.",
                load);

        // Other work may take a machine that joins, and the pool then rents again.
        boolean rentable = waits
                && !fits
                && seen.hosts.stream().noneMatch(host -> host.joinedAt > seen.now() - 1)
                && seen.rentable(load, host -> host.type.broken() ? brokenIsNeeded() : !(host.open() && host.idle()));
        // Running a pool again asks it to retry the types that have failed.
        boolean retries = seen.brokenTypes() > 0 && seen.poolChangedAt > seen.now() - 1;
        double waited = seen.heldFor(rentable && !retries, "rentable while waiting", load);
        if (waited > 5 && seen.brokenTypes() == 0 && !seen.rentable(load, host -> true)) {
            seen.world.reach("idle machine in the way");
        }
        boolean limits = seen.loads.values().stream().anyMatch(other -> other.timeLimit && other.changedAt > 0);
        seen.require(
                waited
                        < RENTAL
                                + (limits ? EXPECTED_START : 0)
                                + seen.brokenTypes() * (CombinedWorld.JOIN_SECONDS + 10),
                "I33: %s waits, although a machine could be had.",
                load);

        boolean shutOut = waits
                && load.finite()
                && seen.keptFrom(load) == 0
                && seen.loads.values().stream()
                        .noneMatch(other -> other.role.equals(load.role) && other.regular() && !other.running.isEmpty())
                && seen.fits(load, host -> host.without(run -> !run.load.finite() && !spare(run)));
        seen.require(
                seen.heldFor(shutOut, "shut out", load) < TURN,
                "I33: the role of %s runs nothing, although only jobs and spare workers are in its way.",
                load);
    }

    /** The pool cannot know that a type will never work, so it keeps trying for work that has no other. */
    private boolean brokenIsNeeded() {
        return seen.loads.values().stream()
                .anyMatch(load -> load.regular()
                        && load.missing() > 0
                        && (load.needsAbsentPort || !seen.rentable(load, host -> !host.type.broken())));
    }

    private static boolean spare(Observed.Run run) {
        return run.load.kind == Kind.ENGINE
                && run.load.running.size() > DemandScheduler.ELASTIC_MIN
                && !run.equals(run.load.running.getFirst());
    }

    /**
     * Returns whether other work waits that would fit once jobs have ended and workers have left. While the pool exceeds its limits,
     * that may be on any machine.
     */
    private boolean mayBeHeld(Load load) {
        return seen.loads.values().stream()
                .anyMatch(other -> !other.equals(load)
                        && other.regular()
                        && other.missing() > 0
                        && (seen.overLimits()
                                || seen.fits(other, host -> host.without(run -> !run.load.finite() && !spare(run)))));
    }

    private void judgeRevocable(Load load, boolean waits) {
        boolean fits = waits && seen.fits(load, WaitJudge::idle);
        double waited = seen.heldFor(fits && !mayBeHeld(load), "fits", load);
        seen.require(waited < LENDING, "I33: the revocable %s waits beside idle resources.", load);
        long others = seen.hosts.stream()
                .filter(host -> host.open() && load.accepts(host.type) && !seen.overLimits())
                .filter(host -> host.shrankAt < seen.now() - 1)
                .flatMap(host -> host.running.stream())
                .filter(run -> run.revocable
                        && !run.load.equals(load)
                        && idle(run.host).plus(load.size).holds(load.size) > 0)
                .count();
        // Shares count the whole cluster, so a role can be within its share on the only hosts that this work accepts.
        boolean acceptsAll = seen.hosts.stream().allMatch(host -> !host.open() || load.accepts(host.type));
        double shutOut = seen.heldFor(
                fairShares && acceptsAll && waits && load.startedAt == Observed.NEVER && others > 1, "unfair", load);
        if (shutOut > 8) {
            seen.world.reach("revocable role shut out");
        }
        seen.require(
                shutOut < CombinedWorld.FAIR_SHARE_SECONDS + 15,
                "I33: the revocable %s runs nothing while another role has several tasks.",
                load);
    }

    private static Size idle(Host host) {
        return host.without(run -> true).plus(host.reclaimed);
    }

    private void judgeEveryAgent(Load load) {
        for (var host : seen.hosts) {
            boolean lacks = load.count > 0
                    && host.open()
                    && !seen.overLimits()
                    && host.joinedAt > load.changedAt + 1
                    && !host.idle()
                    && host.running.stream().noneMatch(run -> run.load.equals(load));
            seen.require(
                    seen.heldFor(lacks, "lacks", load, host) < 5, "I33: %s runs other work without %s.", host, load);
        }
    }
}
