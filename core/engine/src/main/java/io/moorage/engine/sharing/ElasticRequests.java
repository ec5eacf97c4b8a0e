package io.moorage.engine.sharing;

import io.moorage.engine.preemption.RolePriorities;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the elastic tasks that could leave for some work whatever the shares are: idle ones, and those that yield to a turn. */
final class ElasticRequests {
    private static final int IDLE_REQUEST_AGENTS_MAX = 1_000;

    final boolean anyElastic;
    private final ClusterSnapshot cluster;
    private final Plan plan;
    private final Set<Running> idleAsked = new LinkedHashSet<>();

    ElasticRequests(ClusterSnapshot cluster, PlannerState state, Plan plan) {
        this.cluster = cluster;
        this.plan = plan;
        anyElastic = state.releases.anyElastic(cluster.view);
    }

    /** Idle tasks leave for any work that could use their place, whatever the shares are. */
    void askIdle(Work work) {
        var due =
                plan.delays.idleAskedAt.getOrDefault(work.claimant, Instant.MIN).plus(Times.ASK_IDLE_EVERY);
        if (!anyElastic || !plan.reached(due)) {
            return;
        }
        var tasks = cluster.running().stream()
                .filter(task -> !task.leaving
                        && !task.owner.equals(work.claimant)
                        && Optional.ofNullable(cluster.elastic().get(task.task.key()))
                                .filter(entry -> entry.group().spare > 0)
                                .isPresent())
                .filter(task -> work.pieces.stream().anyMatch(piece -> work.suits(piece, task.space)))
                .toList();
        var released = new HashMap<AgentSpace, long[]>();
        tasks.forEach(task -> released.merge(task.space, task.frees, Vectors::plus));
        var placement = Placement.of(
                work,
                Math.min(work.units, IDLE_REQUEST_AGENTS_MAX),
                cluster.spaces,
                List.of(space -> Vectors.plus(space.free, released.getOrDefault(space, cluster.axes.zero()))),
                ClusterSnapshot.devicesWithout(tasks));
        if (tasks.isEmpty()
                || placement.units() == 0
                || !Vectors.covers(cluster.quota.bound(work.role(), tasks), work.unit)) {
            return;
        }
        // Which tasks are idle is not known, so ask on every agent that would help.
        var agents = tasks.stream()
                .map(task -> task.space)
                .distinct()
                .limit(IDLE_REQUEST_AGENTS_MAX)
                .collect(Collectors.toSet());
        tasks.stream().filter(task -> agents.contains(task.space)).forEach(idleAsked::add);
        plan.delays.idleAskedAt.put(work.claimant, cluster.now);
        plan.wakeAt(cluster.now.plus(Times.ASK_IDLE_EVERY));
    }

    /** Returns elastic tasks that could all leave for the work's turn. Their owners keep their minimums and guarantees. */
    List<Running> spareFor(Work work) {
        if (!anyElastic) {
            return List.of();
        }
        var priorities = new RolePriorities(cluster.view.decided().roles());
        int priority = priorities.of(work.role()).value();
        var quota = cluster.quotaHeld.without(cluster.leaving());
        var spare = new ArrayList<Running>();
        var taken = new IdentityHashMap<Object, Integer>();
        var candidates = cluster.running().stream()
                .filter(task -> !task.leaving
                        && !task.finite
                        && !task.owner.equals(work.claimant)
                        && priorities.of(task.role()).value() <= priority
                        && cluster.isElastic(task))
                .toList();
        for (var task : mostUsefulFirst(work, candidates)) {
            var group = Objects.requireNonNull(cluster.elastic().get(task.task.key()))
                    .group();
            if (taken.getOrDefault(group, 0) < group.spare && quota.tryRelease(List.of(task), work.role())) {
                taken.merge(group, 1, Integer::sum);
                spare.add(task);
            }
        }
        return spare;
    }

    /** Any tasks can make up a minimum, so it stays on the agents where the work could get the least room. */
    private List<Running> mostUsefulFirst(Work work, List<Running> tasks) {
        var room = new HashMap<AgentSpace, long[]>();
        Stream.concat(tasks.stream(), cluster.finite().stream())
                .forEach(task ->
                        room.put(task.space, Vectors.plus(room.getOrDefault(task.space, task.space.free), task.frees)));
        var places = new HashMap<AgentSpace, Long>();
        room.forEach((space, amounts) -> places.put(
                space,
                work.pieces.stream()
                        .filter(piece -> work.suits(piece, space))
                        .mapToLong(piece -> Math.min(piece.count(), Vectors.howMany(amounts, piece.size())))
                        .sum()));
        return tasks.stream()
                .sorted(Comparator.<Running>comparingLong(task -> -places.getOrDefault(task.space, 0L))
                        .thenComparingInt(task -> task.space.index))
                .toList();
    }

    void finish() {
        idleAsked.stream().filter(task -> !task.leaving).forEach(task -> plan.idleReleases.add(task.task));
    }
}
