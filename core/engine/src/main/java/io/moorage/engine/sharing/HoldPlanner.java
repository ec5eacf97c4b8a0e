package io.moorage.engine.sharing;

import io.moorage.api.Role;
import io.moorage.engine.sharing.status.Remedy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives the first blocked demand of each role its turn during one pass, by holding what running tasks will free.
 *
 * <p>Holds leave free the unused guarantee of a framework without demand, so a gang that needs it keeps waiting.
 */
final class HoldPlanner {
    /** Each search goes through all finite tasks. */
    private static final int FAILED_SEARCHES_MAX = 32;

    private final ClusterSnapshot cluster;
    private final PlannerState state;
    private final Plan plan;
    private final Competition competition;
    private final Function<Work, List<Running>> spare;
    private final Set<Role> decided = new HashSet<>();
    private final Set<Role> holding = new HashSet<>();
    private final Map<Role, Map<List<?>, Remedy.Kind>> failed = new HashMap<>();

    private final List<Work> failedWork = new ArrayList<>();

    /** @param spare the elastic tasks that could leave for the work */
    HoldPlanner(
            ClusterSnapshot cluster,
            PlannerState state,
            Plan plan,
            Competition competition,
            Function<Work, List<Running>> spare) {
        this.spare = spare;
        this.cluster = cluster;
        this.state = state;
        this.plan = plan;
        this.competition = competition;
    }

    /** Returns whether an earlier demand of the role holds resources in this pass. */
    boolean isHolding(Role role) {
        return holding.contains(role);
    }

    /**
     * Returns whether later work has kept the role at its share for too long, and the role has now fallen below it. Work
     * that then fits at once needs no hold, but an ordinary offer could go to the later work again.
     */
    boolean wasOvertaken(Work work) {
        var since = work.history.atShareSince;
        return since != null
                && !since.plus(Times.OVERTAKEN_MAX).isAfter(cluster.now)
                && cluster.shares().below(work.role());
    }

    void consider(Work work) {
        var waiting = work.waiting;
        var claim = waiting.claim;
        if (decided.contains(work.role())
                || (claim == null && !plan.reached(waiting.demand.since().plus(Times.HOLD_AFTER)))) {
            return;
        }
        if (claim == null && wouldUndoHandOver(work)) {
            plan.delays.yieldedAt.put(work.claimant, cluster.now);
            plan.note(waiting, Remedy.Kind.AT_FAIR_SHARE);
            return;
        }
        var failures = failed.computeIfAbsent(work.role(), role -> new HashMap<>());
        var shape = List.of(
                waiting.key.frameworkId(),
                work.gang(),
                work.inOneRegion(),
                waiting.demand.shapes(),
                work.history.outlasted.size());
        if (failures.containsKey(shape)) {
            plan.note(waiting, failures.get(shape));
            return;
        }
        if (failures.size() >= FAILED_SEARCHES_MAX || work.history.searchAt.isAfter(cluster.now)) {
            // The demands that have just failed sit out the next pass, so that later ones are reached.
            Optional.ofNullable(state.remedies.get(waiting.key)).ifPresent(last -> plan.note(waiting, last.kind()));
            plan.wakeAt(cluster.now.plus(Times.ASK_BUSY_AFTER));
            return;
        }
        search(work).ifPresent(reason -> {
            plan.note(waiting, reason);
            failures.put(shape, reason);
            failedWork.add(work);
            if (failures.size() == FAILED_SEARCHES_MAX) {
                failedWork.forEach(one -> one.history.searchAt = cluster.now.plus(Times.REST_MIN));
            }
        });
    }

    /** A large worker that was handed over leaves its owner below its share. If a hold brought it back, it would be stopped again. */
    private boolean wouldUndoHandOver(Work work) {
        return plan.delays.yieldedAt.containsKey(work.claimant)
                && !work.finite()
                && !cluster.quota.owes(work.role(), work.unit)
                && cluster.shares().aboveWith(work.claimant, work.unit);
    }

    /**
     * Returns the free resources that stay out of a hold for the guarantees of frameworks that report no demand, which cannot
     * displace it. They come from agents that the hold needs only until tasks have ended elsewhere.
     */
    private Map<AgentSpace, long[]> keep(long[] lacking, Placement placement) {
        var kept = new HashMap<AgentSpace, long[]>();
        Function<AgentSpace, long[]> unneeded = space -> placement.parts().containsKey(space)
                ? Vectors.minus(space.free, placement.parts().get(space).plain())
                : space.free;
        for (var source : List.<Function<AgentSpace, long[]>>of(unneeded, space -> space.free)) {
            for (var space : cluster.spaces) {
                var rest = Vectors.minus(space.free, kept.getOrDefault(space, cluster.axes.zero()));
                var amounts = Vectors.min(lacking, Vectors.min(rest, source.apply(space)));
                if (Vectors.overlap(lacking, amounts)) {
                    kept.merge(space, amounts, Vectors::plus);
                    lacking = Vectors.minus(lacking, amounts);
                }
            }
        }
        return kept;
    }

    /** Returns why no hold can help, or empty if the role's turn has been decided. */
    private Optional<Remedy.Kind> search(Work work) {
        var owed = cluster.quota.owedBeside(competition.rolesWithoutDemand(), work.role());
        if (Vectors.overlap(cluster.spaces.stream().map(space -> space.free).reduce(owed, Vectors::minus), work.unit)) {
            return Optional.of(Remedy.Kind.OVER_QUOTA);
        }
        var waiting = work.waiting;
        var claim = waiting.claim;
        var now = cluster.now;
        var expiry = claim == null || claim.stopsTasks() ? now : claim.expiry();
        if (!expiry.isAfter(now)) {
            if (work.overdue && claim != null && !claim.stopsTasks()) {
                // The turn did not come about, so the held resources go back to work until the next one.
                work.overdue = false;
                work.history.shutOutSince = null;
            }
            if (claim != null) {
                work.history.outlasted = Stream.concat(work.history.outlasted.stream(), claim.untimed().stream())
                        .collect(Collectors.toSet());
            }
            expiry = Times.later(
                    now.plus(Times.HOLD_MIN),
                    now.plus(Duration.between(Times.later(waiting.seenAt, waiting.demand.since()), now)));
        }
        var search = new HoldSearch(cluster, work, work.overdue ? spare.apply(work) : List.of(), lenderWaits());
        var found = search.find(expiry, claim == null ? Optional.empty() : claim.start());
        if (found.isEmpty()) {
            countTimeShutOut(work, search);
            return Optional.of(
                    work.history.shutOutSince != null
                            ? Remedy.Kind.AWAITING_TURN
                            : search.quotaAllows() ? Remedy.Kind.BLOCKED : Remedy.Kind.OVER_QUOTA);
        }
        decided.add(work.role());
        if (claim != null || work.overdue || mayStart(work)) {
            work.history.atShareSince = null;
            var kept = keep(owed, found.get().placement());
            kept.forEach((space, amounts) -> space.free = Vectors.minus(space.free, amounts));
            hold(work, found.get(), expiry, kept.keySet());
            kept.forEach((space, amounts) -> space.free = Vectors.plus(space.free, amounts));
        } else {
            plan.note(waiting, Remedy.Kind.AT_FAIR_SHARE);
        }
        return Optional.empty();
    }

    /** Fair shares alone would keep out a job that is larger than its role's share. A role gets one such turn at a time. */
    private void countTimeShutOut(Work work, HoldSearch search) {
        var elastic = work.finite() ? spare.apply(work) : List.<Running>of();
        if (!elastic.isEmpty()
                && finiteTasks(work.role()).noneMatch(task -> task.onTurn)
                && !search.fitsAfterAllFiniteAnd(List.of())
                && search.fitsAfterAllFiniteAnd(elastic)) {
            work.history.shutOutSince = Objects.requireNonNullElse(work.history.shutOutSince, cluster.now);
            plan.reached(work.history.shutOutSince.plus(Times.TURN_AFTER));
        } else {
            work.history.shutOutSince = null;
        }
    }

    /** Also keeps such a framework in memory for as long as the turn lasts. */
    private boolean lenderWaits() {
        if (state.onTurn.isEmpty()) {
            return false;
        }
        var lenders = plan.delays.yieldedAt.keySet().stream()
                .filter(claimant -> cluster.shares().below(claimant))
                .toList();
        lenders.forEach(claimant -> plan.delays.yieldedAt.put(claimant, cluster.now));
        return !lenders.isEmpty();
    }

    private Stream<Running> finiteTasks(Role role) {
        return cluster.finite().stream()
                .filter(task -> !task.leaving && task.task.role().within(role));
    }

    private boolean isBelowWithoutFinite(Role role) {
        return cluster.shares()
                .belowWithout(
                        role, finiteTasks(role).map(task -> task.frees).reduce(cluster.axes.zero(), Vectors::plus));
    }

    private boolean mayStart(Work work) {
        var role = work.role();
        if (cluster.quota.owes(role, work.unit)) {
            return true;
        }
        if (!plan.reached(plan.delays.restsUntil.getOrDefault(role, Instant.MIN))) {
            return false;
        }
        if (!competition.otherRoleWaits(role) || cluster.shares().below(role)) {
            return true;
        }
        // Later, smaller work could keep the role at its share forever. Without offers it falls below, and may then
        // hold.
        work.history.atShareSince = Objects.requireNonNullElse(work.history.atShareSince, cluster.now);

        if (plan.reached(work.history.atShareSince.plus(Times.OVERTAKEN_MAX)) && isBelowWithoutFinite(role)) {
            plan.pause(role, Instant.MIN);
        }
        return false;
    }

    /** @param shared the agents whose free resources are partly kept for a guarantee */
    private void hold(Work work, HoldSearch.Found found, Instant expiry, Set<AgentSpace> shared) {
        var placement = found.placement();
        var gapEnd = found.start().orElse(Instant.MIN);
        boolean quotaShort = !Vectors.covers(cluster.quota.bound(work.role(), List.of()), placement.plain());
        cluster.quota.shortLimit(work.role(), placement.plain()).ifPresent(role -> plan.pause(role, gapEnd));
        var awaited = found.ended().stream()
                .filter(task -> placement.parts().containsKey(task.space))
                .toList();
        var byAgent = awaited.stream().collect(Collectors.groupingBy(task -> task.space));
        placement.parts().forEach((space, part) -> {
            // Without time limits any task may be the next to end, so everything that is needed is withheld at once.
            var ending = byAgent.getOrDefault(space, List.of());
            var tasks = found.start().isPresent()
                    ? ending
                    : shared.contains(space)
                            ? supplying(ending, Vectors.minus(part.plain(), space.free))
                            : List.<Occupant>of();
            var held = shared.contains(space)
                    ? Vectors.min(
                            part.plain(),
                            tasks.stream()
                                    .map(task -> task.frees)
                                    .reduce(Vectors.plus(space.free, space.soon), Vectors::plus))
                    : part.plain();
            var soon = space.soon;
            var idle = space.assign(tasks.stream().map(task -> task.frees).reduce(held, Vectors::minus));
            cluster.quota.setAside(idle, 1);
            work.held.put(space, idle);
            work.heldSoon.put(space, Vectors.minus(soon, space.soon));
            if (found.start().isPresent()) {
                space.gap = Vectors.plus(space.gap, idle);
                space.gapEnd = Times.earlier(space.gapEnd, gapEnd);
            }
            // Work that is starting has no tasks to await yet. Its part is held by the pass that follows its launch.
            var withoutStarting = tasks.stream()
                    .filter(task -> !(task instanceof Running))
                    .map(task -> task.frees)
                    .reduce(held, Vectors::minus);
            plan.hold(
                    work,
                    space,
                    cluster.axes.resources(withoutStarting).plus(part.ports()),
                    Occupant.running(tasks).map(task -> task.task.key()).toList());
        });
        awaited.forEach(task -> task.awaited = true);
        keepRoomUnderLimit(work, placement.plain());
        var untimed = Occupant.running(quotaShort ? found.ended() : awaited)
                .filter(task -> task.finite && !task.timed())
                .map(task -> task.task.key())
                .toList();
        var before = work.waiting.claim;
        plan.claims.put(
                work.waiting,
                new Waiting.Claim(
                        1,
                        false,
                        before == null ? cluster.now : before.since(),
                        expiry,
                        found.start(),
                        untimed,
                        Optional.empty()));
        plan.remedies.put(
                work.waiting.key,
                new Remedy(
                        Remedy.Kind.HOLDING,
                        found.start().filter(cluster.now::isBefore),
                        Plan.agents(placement.parts().keySet())));
        if (found.start().isEmpty()) {
            plan.wakeAt(expiry);
        }
        holding.add(work.role());
    }

    /**
     * A limit that has room for the held work now can be filled by other work from resources that the hold does not need. The
     * role's other work then gets only direct offers, for what the limit leaves beside the hold.
     */
    private void keepRoomUnderLimit(Work work, long[] needed) {
        var role = work.role();
        if (cluster.quota.nearestLimit(role).isPresent()
                && cluster.quota.shortLimit(role, needed).isEmpty()) {
            var withFree = cluster.spaces.stream().map(space -> space.free).reduce(needed, Vectors::plus);
            cluster.quota.shortLimit(role, withFree).ifPresent(limited -> {
                plan.pause(limited, Instant.MAX);
                cluster.quota.take(role, needed);
                cluster.quota.setAside(needed, -1);
            });
        }
    }

    /** Returns as many leading tasks as it takes to free the amounts. */
    private static List<Occupant> supplying(List<Occupant> tasks, long[] amounts) {
        var chosen = new ArrayList<Occupant>();
        for (var task : tasks) {
            if (Vectors.overlap(amounts, task.frees)) {
                chosen.add(task);
                amounts = Vectors.minus(amounts, task.frees);
            }
        }
        return chosen;
    }

    /** Ends a role's turn. The allocator then serves poorer frameworks that report no demand for at least as long. */
    void served(Work work, Waiting.Claim claim) {
        work.history.onTurn = work.finite()
                && (work.overdue
                        || (cluster.view.config().fairShareAfter().isPresent()
                                && cluster.shares().aboveWith(work.claimant, work.unit)));
        if (!claim.stopsTasks() && competition.poorerWithoutDemand(work.claimant)) {
            var rest = cluster.now.plus(Duration.between(claim.since(), cluster.now));
            plan.delays.restsUntil.put(work.role(), Times.later(rest, cluster.now.plus(Times.REST_MIN)));
        }
    }
}
