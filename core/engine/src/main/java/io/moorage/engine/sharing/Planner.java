package io.moorage.engine.sharing;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.Shortage;
import io.moorage.engine.sharing.status.Remedy;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One pass over all demand. It reads a snapshot and the {@link PlannerState}, and writes only to its {@link Plan}. Each demand gets
 * the cheapest remedy that works: free resources, then room from other frameworks, then a hold. Work behind a hold is backfilled at
 * the end.
 */
final class Planner {
    /** Direct offers are for work that the allocator cannot serve, so few are needed at once. */
    private static final int DIRECT_DEMANDS_MAX = 64;

    private final ClusterSnapshot cluster;
    private final PlannerState state;
    private final Plan plan;
    private final DirectOffers offers;
    private final Map<Role, ArrayDeque<Waiting>> lines;
    private final Competition competition;
    private final ElasticRequests elastic;
    private final RoomPlanner room;
    private final HoldPlanner turns;
    private final Map<List<?>, Boolean> possible = new HashMap<>();
    private final Set<Waiting> done = new HashSet<>();
    private final Map<Role, List<Work>> behind = new LinkedHashMap<>();
    private final Map<Waiting, Work> partlyServed = new HashMap<>();
    private int direct;

    /** Takes each role's demands that are ready to be served, in order. */
    Planner(
            ClusterSnapshot cluster,
            PlannerState state,
            Plan plan,
            DirectOffers offers,
            Map<Role, ArrayDeque<Waiting>> lines) {
        this.cluster = cluster;
        this.state = state;
        this.plan = plan;
        this.offers = offers;
        this.lines = lines;
        competition = new Competition(cluster, state, lines);
        elastic = new ElasticRequests(cluster, state, plan);
        room = new RoomPlanner(cluster, state, plan, elastic);
        turns = new HoldPlanner(cluster, state, plan, competition, elastic::spareFor);
    }

    /** Plans, and returns what remains of the {@code waiting} demands for new machines. They may include some that are not ready. */
    List<Shortage> shortages(Map<Role, ArrayDeque<Waiting>> waiting, List<MachineTemplate> templates) {
        var order = furthestBehindFirst(cluster, waiting.keySet()).stream()
                .flatMap(role -> Objects.requireNonNull(waiting.get(role)).stream())
                .sorted(Comparator.comparing(one -> one.claim == null))
                .toList();
        run();
        var planned = plan.works.stream().collect(Collectors.toMap(work -> work.waiting, work -> work));
        var queue = order.stream()
                .map(one -> planned.containsKey(one) ? planned.get(one) : workOf(one))
                .toList();
        return new ShortageForecast(cluster, plan, room).run(queue, templates);
    }

    private Work workOf(Waiting waiting) {
        var work = Work.unplaced(cluster, state, waiting);
        plan.works.add(work);
        return work;
    }

    void run() {
        var roles = furthestBehindFirst(cluster, lines.keySet());
        var claimed = lines.values().stream()
                .flatMap(ArrayDeque::stream)
                .filter(one -> one.claim != null)
                .sorted(Comparator.comparing(
                        one -> Objects.requireNonNull(one.claim).since()))
                .toList();
        // Room that was made for a demand is its own. Guarantees come next, then existing holds, then the roles
        // furthest behind.
        var promised = claimed.stream()
                .filter(one -> Objects.requireNonNull(one.claim).stopsTasks())
                .toList();
        var promisedRoom = new PromisedRoom(cluster, state.withholding, promised);
        for (var waiting : promised) {
            promisedRoom.release(waiting);
            keepPromise(waiting);
        }
        roles.forEach(role ->
                serveWhile(role, next -> cluster.quota.owes(role, cluster.axes.total()) && !turns.isHolding(role)));
        claimed.forEach(holder -> serveWhile(holder.demand.role(), next -> !done.contains(holder)));
        roles.forEach(role -> serveWhile(role, next -> true));
        roles.forEach(role -> backfill(behind.getOrDefault(role, List.of())));
        elastic.finish();
        offers.finish();
    }

    private static List<Role> furthestBehindFirst(ClusterSnapshot cluster, Set<Role> waiting) {
        var roles = new ArrayList<>(waiting);
        if (roles.size() > 1) {
            var ratios = roles.stream().collect(Collectors.toMap(role -> role, cluster.shares()::ratio));
            roles.sort(Comparator.comparing(ratios::get));
        }
        return roles;
    }

    private void serveWhile(Role role, Predicate<Waiting> condition) {
        var line = Objects.requireNonNull(lines.get(role));
        while (!line.isEmpty() && condition.test(line.getFirst())) {
            serve(line.remove());
        }
    }

    /** Serves only the units for which tasks were stopped. Further ones could take the room that was made for a later demand. */
    private void keepPromise(Waiting waiting) {
        var work = workOf(waiting);
        int promised =
                Math.min(work.units, Objects.requireNonNull(waiting.claim).units());
        int further = work.units - promised;
        work.units = promised;
        serve(work);
        boolean anyServed = work.units < promised;
        work.units += further;
        if (further > 0 && anyServed) {
            partlyServed.put(waiting, work);
        } else {
            done.add(waiting);
        }
    }

    private void serve(Waiting waiting) {
        if (!done.add(waiting)) {
            return;
        }
        var rest = partlyServed.get(waiting);
        if (rest == null) {
            serve(workOf(waiting));
        } else if (!plan.isPaused(rest)) {
            cluster.assign(rest, cluster.placeNow(rest, rest.units));
            if (rest.units > 0) {
                room.makeRoom(rest, 0);
            }
        }
    }

    private void serve(Work work) {
        var waiting = work.waiting;
        var claim = waiting.claim;
        int promised = claim != null && claim.stopsTasks() ? claim.units() : 0;
        int before = work.units;
        if ((work.units == 0 && work.lacksClusterResources) || work.needsItems()) {
            return;
        }
        if (work.units == 0) {
            plan.note(waiting, Remedy.Kind.FITS);
            return;
        }
        if (!work.known()) {
            plan.note(waiting, Remedy.Kind.TOO_LARGE);
            return;
        }
        if (promised == 0 && (turns.isHolding(work.role()) || plan.getsNoOrdinaryOffers(work.role()))) {
            behind.computeIfAbsent(work.role(), role -> new ArrayList<>()).add(work);
            if (!room.enabled() || cluster.placeNow(work, 1).units() > 0) {
                work.history.wasBlocked = true;
                return;
            }
        } else {
            useFree(work, claim);
        }
        boolean someFit = work.units < before;
        work.history.wasBlocked |= !someFit;
        if (work.units == 0) {
            return;
        }
        if (!someFit && !isPossible(work)) {
            plan.note(waiting, Remedy.Kind.TOO_LARGE);
        } else if (!(room.enabled() && room.makeRoom(work, Math.max(0, promised - (before - work.units))))
                && !someFit) {
            turns.consider(work);
        }
    }

    private boolean isPossible(Work work) {
        return possible.computeIfAbsent(
                List.of(work.claimant, work.gang(), work.inOneRegion(), work.waiting.demand.shapes()),
                key -> Placement.possible(work, cluster));
    }

    /** Offers directly what the allocator would not give to this work, and sets aside the rest of what fits for ordinary offers. */
    private void useFree(Work work, Waiting.@Nullable Claim claim) {
        var waiting = work.waiting;
        var fitting = cluster.placeNow(work, work.units);
        if (fitting.units() == 0) {
            work.history.fitsSince = null;
            return;
        }
        work.history.fitsSince = Objects.requireNonNullElse(work.history.fitsSince, cluster.now);
        plan.note(waiting, Remedy.Kind.FITS);
        boolean alone = competition.isAlone(work.role());
        if (claim != null) {
            offerHeld(work, cluster.placeNow(work, Math.min(claim.units(), fitting.units())), claim);
        } else if (state.withholding.anyPlanned() && cluster.quota.owes(work.role(), work.unit)) {
            // The allocator cannot see what a hold withholds, and a guarantee goes first.
            var first = cluster.placeNow(work, 1);
            offer(work, first, false);
            cluster.assign(work, first);
        } else if (work.gang()
                ? alone || plan.reached(work.history.fitsSince.plus(Times.SETTLE))
                : (alone || turns.wasOvertaken(work))
                        && work.history.wasBlocked
                        && plan.reached(waiting.demand.since().plus(Times.HOLD_AFTER))) {
            var first = cluster.placeNow(work, 1);
            offer(work, first, false);
            cluster.assign(work, first);
        }
        if (work.units > 0) {
            cluster.assign(work, cluster.placeNow(work, work.units));
        }
    }

    private void offerHeld(Work work, Placement placement, Waiting.Claim claim) {
        var waiting = work.waiting;
        var readySince = claim.readySince().orElse(cluster.now);
        if (offer(work, placement, work.history.stoppedTasks)) {
            plan.heldOffers += placement.parts().size();
            turns.served(work, claim);
        } else if (readySince.plus(Times.READY_MAX).isAfter(cluster.now)) {
            // With the ports withheld too, no new ordinary offer gets in the way.
            placement
                    .parts()
                    .forEach((space, part) -> plan.hold(
                            work,
                            space,
                            work.resources(part)
                                    .with(Resources.PORTS, space.agent.unused().ports()),
                            List.of()));
            cluster.quota.nearestLimit(work.role()).ifPresent(role -> plan.pause(role, Instant.MIN));
            plan.claims.put(
                    waiting,
                    new Waiting.Claim(
                            placement.units(),
                            claim.stopsTasks(),
                            claim.since(),
                            claim.expiry(),
                            claim.start(),
                            List.of(),
                            Optional.of(readySince)));
            plan.wakeAt(cluster.now.plus(Times.RETRY));
        } else {
            work.history.giveUp(cluster.now);
        }
        cluster.assign(work, placement);
    }

    /** Starts work behind a hold, in line order: on held resources if it ends in time, and otherwise on those that no hold needs. */
    private void backfill(List<Work> line) {
        var unused = cluster.spaces.stream()
                .map(space -> Vectors.plus(space.free, space.gap))
                .reduce(cluster.axes.zero(), Vectors::plus);
        var candidates = line.stream()
                .filter(work -> work.units > 0 && Vectors.covers(unused, work.unit) && !plan.isPaused(work))
                .toList();
        long[] largest = null;
        for (var work : candidates) {
            var bound = largest == null ? largestRoom(work) : largest;
            largest = bound;
            if (!work.pieces.stream().allMatch(piece -> Vectors.covers(bound, piece.size()))) {
                continue;
            }
            largest = null;
            var end = work.end();
            Function<AgentSpace, long[]> gap =
                    space -> end.isBefore(Instant.MAX) && !end.isAfter(space.gapEnd) ? space.gap : cluster.axes.zero();
            var lent = cluster.spaces.stream().map(gap).reduce(cluster.axes.zero(), Vectors::plus);
            cluster.quota.setAside(lent, -1);
            var placement = cluster.withinQuota(
                    work, work.units, List.of(gap, space -> Vectors.plus(space.free, gap.apply(space))));
            cluster.quota.setAside(lent, 1);
            boolean usesGap = placement.parts().entrySet().stream()
                    .anyMatch(entry -> Vectors.overlap(
                            gap.apply(entry.getKey()), entry.getValue().plain()));
            boolean paused = plan.getsNoOrdinaryOffers(work.role());
            if (placement.units() == 0 || !(usesGap || paused)) {
                useFree(work, null);
                continue;
            }
            plan.note(work.waiting, Remedy.Kind.FITS);
            if (offer(work, placement, false)) {
                plan.backfillOffers += placement.parts().size();
            }
            placement.parts().forEach((space, part) -> {
                var fromGap = Vectors.min(gap.apply(space), part.plain());
                space.gap = Vectors.minus(space.gap, fromGap);
                space.free = Vectors.plus(space.free, fromGap);
                cluster.quota.setAside(fromGap, -1);
            });
            cluster.assign(work, placement);
        }
    }

    /** Returns the most of each resource that the work's role could get on one agent, held resources included. */
    private long[] largestRoom(Work work) {
        var largest = cluster.axes.zero();
        for (var space : cluster.spaces) {
            var reserved = work.reserved(space);
            Arrays.setAll(largest, i -> Math.max(largest[i], space.free[i] + space.gap[i] + reserved[i]));
        }
        return largest;
    }

    private boolean offer(Work work, Placement placement, boolean stoppedTasks) {
        var rows = placement.parts().entrySet().stream()
                .map(entry -> new DirectOffers.Row(
                        entry.getKey().agent,
                        work.offer(entry.getValue()),
                        entry.getValue().tasks()))
                .toList();
        var outcome = direct++ < DIRECT_DEMANDS_MAX
                ? offers.offer(work.claimant, Optional.of(work.waiting.key.id()), rows)
                : DirectOffers.Outcome.WAIT;
        if (outcome == DirectOffers.Outcome.MADE) {
            plan.offers.add(new Plan.MadeOffers(work, offers.lastMade(), rows, stoppedTasks));
        } else if (outcome == DirectOffers.Outcome.WAIT) {
            plan.wakeAt(cluster.now.plus(Times.RETRY));
        }
        return outcome == DirectOffers.Outcome.MADE;
    }
}
